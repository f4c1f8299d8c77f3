package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks.Block;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("registry")
class OtherLanguagesGuideIT extends GuideWalkthrough {
    private static final String GREETING = "Hello from Python";

    private static final String NGINX = """
            daemon off;
            master_process off;
            user root;
            pid nginx.pid;
            events {}
            http {
              access_log off;
              client_body_temp_path temp;
              proxy_temp_path temp;
              fastcgi_temp_path temp;
              uwsgi_temp_path temp;
              scgi_temp_path temp;
              %s
            }
            """;

    OtherLanguagesGuideIT() {
        super("python3", "dig", "traefik", "haproxy", "nginx", "prometheus");
    }

    @Test
    void aProgramAndASpringApplicationCallEachOther() {
        Machine laptop = on("10.0.0.1");
        startProgramAndAgent(laptop);
        laptop.awaitOutput("curl -si localhost:8000/shop", "502 Bad Gateway");

        Server shop = laptop.startApplication("shop", Set.of(STARTER), "calls: orders");

        shop.awaitAnswersFrom(GREETING);
        laptop.check(guide.block("localhost:8000/shop"));
    }

    @Test
    void clientsAndProxiesFindAProgram() {
        Machine laptop = on("10.0.0.1");
        startProgramAndAgent(laptop);
        laptop.start("python3 -m http.server 5432 --bind 127.0.0.1");
        laptop.start(guide.block("gossip agent --dns"));
        laptop.check(guide.block("localhost:8500/v1"));
        laptop.check(guide.block("dig @"));
        laptop.run("gossip wait db");

        network.write("traefik.yaml", guide.block("consulCatalog").text());
        network.write("haproxy.cfg", guide.block("server-template").text());
        network.write("nginx.conf", NGINX.formatted(guide.block("proxy_pass").text()));
        network.write("prometheus.yml", guide.block("scrape_configs").text());
        laptop.start("prometheus --config.file prometheus.yml --storage.tsdb.path metrics");
        for (String command : List.of("traefik", "haproxy -f haproxy.cfg", "nginx -p . -e stderr -c nginx.conf")) {
            Server proxy = laptop.start(command);
            laptop.check(guide.block("Host: orders"));
            proxy.kill();
        }
        eventually(() -> assertThat(laptop.run("curl -fsS localhost:9090/api/v1/targets"))
                .contains("http://127.0.0.1:8000/"));
    }

    @Test
    void noCallFailsWhileAProgramStopsInTheOrderOfTheGuide() {
        Machine laptop = on("10.0.0.1");
        // Each of the two programs answers with the name of its directory.
        laptop.run("mkfifo stop; mkdir stops stays");
        network.write("stops/orders.py", program().replace(GREETING, "stops"));
        network.write("stays/orders.py", withOtherPorts(program().replace(GREETING, "stays")));
        String start = guide.block("--service orders").text();
        Server terminal = laptop.start("cd stops\n"
                + start
                + "read < ../stop\n"
                + guide.block("wait $agent").text()
                + "wait $program || echo \"The program ended with $?\"");
        laptop.start("cd stays\n" + withOtherPorts(start) + "wait");
        // Without retries, each call that reaches a stopped program fails.
        Server shop = laptop.startApplication("shop", Set.of(STARTER), "calls: orders");
        shop.awaitAnswersFrom("stops", "stays");

        laptop.run("echo > stop");

        terminal.awaitOutput("The program ended with 143");
        shop.awaitAnswersFrom("stays");
        shop.assertNoCallFailed();
        assertThat(terminal.output()).contains("This agent drains orders at 127.0.0.1:8000");
    }

    @Test
    void aClientWithATokenFindsAProgramOnAnotherMachine() {
        Machine client = on("10.0.0.12");
        client.run(CREATE_KEY);
        String token = client.run(guide.block("export TOKEN").text() + "printenv TOKEN");
        for (Machine bridge : List.of(on("10.0.0.8"), on("10.0.0.9"))) {
            bridge.allowOnly("udp dport 7946", "tcp dport { 7946, 8500 }");
            bridge.start(guide.block("--token-file"));
        }

        Machine provider = on("10.0.0.11");
        provider.allowOnly("udp dport 7946", "tcp dport { 7946, 8000 }");
        network.write("orders.py", program().replace("\"127.0.0.1\"", "\"0.0.0.0\""));
        provider.start("python3 orders.py");
        provider.start(guide.block("--health /\n"));

        Block lookup = guide.block("X-Consul-Token");
        for (String bridge : List.of("10.0.0.8", "10.0.0.9")) {
            String script = "TOKEN=" + token + "\n" + lookup.text().replace("10.0.0.8", bridge);
            client.check(new Block(script, lookup.sample()));
            assertThat(client.run("curl -si " + bridge + ":8500/v1/health/service/orders"))
                    .startsWith("HTTP/1.1 401");
        }
        assertThat(client.run("curl -fsS 10.0.0.11:8000")).isEqualTo(GREETING);
    }

    private void startProgramAndAgent(Machine machine) {
        network.write("orders.py", program());
        Block start = guide.block("--service orders");
        machine.start(new Block(start.text() + "wait", start.sample()));
    }

    private String program() {
        return guide.block("import json").text();
    }

    private static String withOtherPorts(String text) {
        return text.replace("8000", "8001").replace("8500", "8501");
    }
}
