package io.gossipdiscovery.registries;

import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/** Restarts Python servers and their agents, one after the other, while Spring calls them. */
@Tag("registry")
@Tag("release")
class ProgramRestartIT {
    private static final Path JAR = Path.of("../../extensions/cli/target/gossip.jar");
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Has one thread, and ends at once on SIGTERM. Answers with its name. */
    private static final String SERVER = """
            import sys
            from http.server import BaseHTTPRequestHandler, HTTPServer

            class Handler(BaseHTTPRequestHandler):
                def do_GET(self):
                    self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    self.send_response(200)
                    self.send_header("Content-Length", len(sys.argv[2]))
                    self.send_header("Connection", "close")
                    self.end_headers()
                    self.wfile.write(sys.argv[2].encode())

                do_POST = do_GET

                def log_message(self, *any):
                    pass

            HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
            """;

    private final List<ChildProcess> processes = new ArrayList<>();
    private final Map<String, Integer> answers = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService load = Executors.newScheduledThreadPool(2);

    @TempDir
    private Path folder;

    private record Program(ChildProcess server, ChildProcess agent) {}

    @EnableAutoConfiguration
    static class Caller {
        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder();
        }
    }

    @AfterEach
    void stop() {
        load.shutdownNow();
        processes.forEach(ChildProcess::close);
    }

    @Test
    void aRollingRestartFailsNoCall() throws Exception {
        assumeTrue(ChildProcess.find("python3").isPresent(), "needs python3");
        assertThat(JAR).as("mvn package builds it").exists();
        try (ConfigurableApplicationContext caller = startCaller()) {
            GossipNode node = caller.getBean(GossipNode.class);
            String seed = node.discovery().self().address().toString();
            int[] ports = {freePort(), freePort()};
            Program[] old = {run(seed, ports[0], "old-0"), run(seed, ports[1], "old-1")};
            await().atMost(LIMIT)
                    .until(() -> node.discovery().select("orders").instances().size() == 2);
            RestClient orders = caller.getBean("balanced", RestClient.Builder.class)
                    .baseUrl("http://orders/")
                    .build();
            callOften(orders, false);
            callOften(orders, true);
            awaitCalls("old-0");
            awaitCalls("old-1");

            for (int i = 0; i < old.length; i++) {
                assertThat(old[i].agent().stop(LIMIT)).isZero();
                old[i].server().stop(LIMIT);
                run(seed, ports[i], "new-" + i);
                awaitCalls("new-" + i);
            }

            load.shutdown();
            assertThat(load.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            System.out.println("Answers: " + answers + ", failed calls: " + failures.size());
            assertThat(failures).isEmpty();
        }
    }

    private static ConfigurableApplicationContext startCaller() {
        return new SpringApplicationBuilder(Caller.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "spring.cloud.compatibility-verifier.enabled=false",
                        "spring.cloud.config.enabled=false",
                        "spring.cloud.consul.enabled=false",
                        "eureka.client.enabled=false",
                        "gossip.discovery.bind.port=0",
                        "gossip.discovery.seeds=")
                .run();
    }

    private Program run(String seed, int port, String name) throws IOException {
        List<String> agent = new ArrayList<>();
        agent.addAll(List.of(ChildProcess.java(), ChildProcess.SAME_HOME));
        agent.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", JAR.toString(), "agent"));
        agent.addAll(List.of("--seed", seed, "--bind-port", "0"));
        agent.addAll(List.of("--service", "orders=" + port, "--health", "/"));
        return new Program(
                start(List.of("python3", "-c", SERVER, "" + port, name), name), start(agent, name + "-agent"));
    }

    private ChildProcess start(List<String> command, String name) throws IOException {
        ChildProcess process = ChildProcess.start(new ProcessBuilder(command), folder.resolve(name));
        processes.add(process);
        return process;
    }

    private void callOften(RestClient orders, boolean isPost) {
        Runnable call = () -> {
            try {
                var request = isPost ? orders.post().body("order") : orders.get();
                answers.merge(request.retrieve().body(String.class), 1, Integer::sum);
            } catch (RuntimeException e) {
                failures.add((isPost ? "POST: " : "GET: ") + e);
            }
        };
        load.scheduleWithFixedDelay(call, 0, 2, TimeUnit.MILLISECONDS);
    }

    private void awaitCalls(String name) {
        await().atMost(LIMIT).until(() -> answers.getOrDefault(name, 0) >= 20 || !failures.isEmpty());
    }
}
