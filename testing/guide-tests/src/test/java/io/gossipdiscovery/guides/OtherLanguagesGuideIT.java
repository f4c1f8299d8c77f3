package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.BRIDGE;
import static io.gossipdiscovery.guides.Dependency.EUREKA_CLIENT;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage.Block;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

@Tag("release")
class OtherLanguagesGuideIT extends GuideWalkthrough {
    private static final String NGINX =
            """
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
        super("other-languages.md", "python3", "dig", "traefik", "haproxy", "nginx", "prometheus");
    }

    @Test
    void clientsAndProxiesFindAProgram() {
        Machine laptop = on("10.0.0.1");
        Block program = page.block("--service orders");
        Server terminal = laptop.start(program.text() + "wait");
        eventually(() -> program.assertSampleIsIn(terminal.output()));
        laptop.start("python3 -m http.server 5432 --bind 127.0.0.1");
        Server agent = laptop.start(page.block("gossip agent --consul"));
        lookUpOrders(laptop);
        laptop.run("gossip wait db");

        network.write("traefik.yaml", page.block("consulCatalog").text());
        network.write("haproxy.cfg", page.block("server-template").text());
        network.write("nginx.conf", NGINX.formatted(page.block("proxy_pass").text()));
        network.write("prometheus.yml", page.block("scrape_configs").text());
        laptop.start("prometheus --config.file prometheus.yml --storage.tsdb.path metrics");
        for (String command :
                List.of(
                        "traefik",
                        "haproxy -f haproxy.cfg",
                        "nginx -p . -e stderr -c nginx.conf")) {
            Server proxy = laptop.start(command);
            laptop.check(page.block("Host: orders"));
            proxy.kill();
        }
        eventually(
                () ->
                        assertThat(laptop.run("curl -fsS localhost:9090/api/v1/targets"))
                                .contains("http://127.0.0.1:8000/"));

        agent.stop();
        laptop.startApplication(
                "shop", Set.of(STARTER, BRIDGE), page.block("gossip.discovery.bridge").text());
        lookUpOrders(laptop);
    }

    @Test
    void noCallFailsWhileAProgramStopsInTheOrderOfTheGuide() {
        Machine laptop = on("10.0.0.1");
        // Each of the two programs answers with the name of its directory.
        laptop.run(
                "mkfifo stop; for it in stops stays; do mkdir $it; printf $it > $it/origin; done");
        String start = page.block("--service orders").text();
        Server terminal =
                laptop.start(
                        "cd stops\n"
                                + start
                                + "read < ../stop\n"
                                + page.block("wait $agent").text()
                                + "wait $program || echo \"The program ended with $?\"");
        laptop.start("cd stays\n" + start.replace("8000", "8001") + "wait");
        // Without retries, each call that reaches a stopped program fails.
        Server shop =
                laptop.startApplication(
                        "shop",
                        Set.of(STARTER),
                        "calls: orders",
                        "gossip.discovery.load-balancer.retry: false");
        shop.awaitAnswersFrom("stops", "stays");

        laptop.run("echo > stop");

        terminal.awaitOutput("The program ended with 143");
        shop.awaitAnswersFrom("stays");
        shop.assertNoCallFailed();
        assertThat(terminal.output()).contains("This agent drains orders at 127.0.0.1:8000");
    }

    @Test
    void aEurekaClientRegistersFromAnotherMachine() {
        Machine client = on("10.0.0.11");
        client.run(CREATE_KEY);
        String token = client.run(page.block("export TOKEN").text() + "printenv TOKEN");
        for (Machine bridge : List.of(on("10.0.0.8"), on("10.0.0.9"))) {
            bridge.allowOnly("udp dport 7946", "tcp dport { 7946, 8761 }");
            bridge.start(page.block("--token-file"));
        }
        eventually(() -> client.run("curl -fsS 10.0.0.8:8761/health"));

        client.startApplication(
                "orders",
                Set.of(EUREKA_CLIENT),
                page.block("defaultZone").text(),
                "TOKEN: '" + token + "'");

        client.check(page.block("gossip wait"));
        assertThat(client.run("curl -si 10.0.0.9:8761/eureka/apps")).startsWith("HTTP/1.1 401");
    }

    private void lookUpOrders(Machine machine) {
        machine.check(page.block("v1/health/service"));
        machine.check(page.block("dig @"));
    }
}
