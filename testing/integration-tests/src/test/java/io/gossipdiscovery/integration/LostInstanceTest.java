package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.GossipConfig;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One of two real processes is lost while all clients and gateways call them. The scenario runs
 * in another JVM, which has a network namespace of its own.
 */
@Tag("release")
@Tag("integration")
class LostInstanceTest {
    // On an overloaded machine, a healthy instance must still answer within these times, and gossip
    // must suspect a lost one.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    /** The scenario must end before {@link ChildProcess#run} times out, because that discards its output. */
    private static final Duration SCENARIO_LIMIT = Duration.ofMinutes(9);

    private static final List<String> UNSHARE = List.of("unshare", "--net", "--map-root-user");
    private static final String DROP = """
    table ip cut {
        chain input {
            type filter hook input priority 0;
            ip saddr %1$s drop
            ip daddr %1$s drop
        }
    }
    """;

    enum Fault {
        KILLED,
        FROZEN,
        CUT_OFF
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callsFailOnlyUntilGossipHasNoticedAndNoPostRunsTwice(boolean hasLoadBalancer) {
        assumeTrue(
                List.of("unshare", "ip", "nft").stream()
                        .allMatch(it -> ChildProcess.find(it).isPresent()),
                "needs unshare, ip and nft");
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(java(Scenario.class, String.valueOf(hasLoadBalancer)));

        ChildProcess.Result result = ChildProcess.run("", command);

        System.out.println(result.output());
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private static List<String> java(Class<?> main, String... arguments) {
        List<String> all = new ArrayList<>(List.of(
                "-Xmx400m",
                "-Dspring.devtools.restart.enabled=false",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        all.addAll(List.of(arguments));
        return ChildProcess.jvm(all).command();
    }

    static final class Scenario {
        private final String seed = GossipDiscovery.start(
                        GossipConfig.builder().bind("127.0.0.1", 0).build())
                .self()
                .address()
                .toString();
        private final Callers callers;
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final Queue<String> posts = new ConcurrentLinkedQueue<>();
        private final Queue<String> failures = new ConcurrentLinkedQueue<>();

        Scenario(boolean hasLoadBalancer) {
            callers = new Callers(
                    CONNECT_TIMEOUT,
                    READ_TIMEOUT,
                    "gossip.discovery.cluster=default",
                    "gossip.discovery.seeds=" + seed,
                    "gossip.discovery.load-balancer.enabled=" + hasLoadBalancer);
        }

        public static void main(String[] arguments) {
            CompletableFuture.delayedExecutor(SCENARIO_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .execute(Scenario::haltWithThreadDump);
            try {
                ChildProcess.runOrFail("", List.of(ChildProcess.tool("ip"), "link", "set", "lo", "up"));
                boolean hasLoadBalancer = Boolean.parseBoolean(arguments[0]);
                Scenario scenario = new Scenario(hasLoadBalancer);
                scenario.start("127.0.1.1", new Semaphore(0));
                for (Fault fault : Fault.values()) {
                    scenario.loseASecondInstance(fault);
                }
                if (hasLoadBalancer) {
                    scenario.callAnUnreachablePort();
                }
                System.exit(0);
            } catch (Throwable e) { // otherwise, the threads of the servers would keep this JVM alive
                e.printStackTrace();
                System.exit(1);
            }
        }

        private static void haltWithThreadDump() {
            System.out.println("The scenario has not ended within " + SCENARIO_LIMIT);
            Thread.getAllStackTraces().forEach((thread, stack) -> System.out.println(thread + " " + List.of(stack)));
            Runtime.getRuntime().halt(1);
        }

        private void loseASecondInstance(Fault fault) throws InterruptedException {
            String host = "127.0.2." + (fault.ordinal() + 1);
            Semaphore gets = new Semaphore(0);
            try (ChildProcess victim = start(host, gets)) {
                callWithEach().join(); // loads classes, and opens connections
                callWithEach().join();
                failures.clear();
                gets.drainPermits();

                CompletableFuture<Void> running = callWithEach();
                assertThat(gets.tryAcquire(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
                switch (fault) {
                    case KILLED -> victim.kill();
                    case FROZEN -> victim.freeze();
                    case CUT_OFF -> cutOff(host);
                }
                CompletableFuture.allOf(running, callWithEach()).join();
                for (GossipDiscovery node : callers.nodes()) {
                    await().atMost(LIMIT)
                            .until(() -> node.select(SERVICE).instances().size() == 1);
                }
                System.out.println(fault + ": " + failures.size() + " calls failed");
                failures.clear();
                callWithEach().join();
            }
            assertThat(failures).isEmpty();
            assertThat(posts).isNotEmpty().doesNotHaveDuplicates();
        }

        /**
         * Gossip suspects nothing here, so each client's connect timeout must be recognized as
         * such.
         */
        private void callAnUnreachablePort() {
            String host = "127.0.3.1";
            cutOff(host);
            int port = 1;
            for (String client : callers.byName.keySet()) {
                // Each client gets a new port, because the previous one has been ejected.
                Instance unreachable = Instance.of(SERVICE, "at-" + port, host, port++);
                var application = callers.byName.get(client).application();
                GossipDiscovery node = application.getBean(GossipNode.class).discovery();
                FunctionCounter ejections = application
                        .getBean(MeterRegistry.class)
                        .get("gossip.ejections")
                        .functionCounter();
                double before = ejections.count();

                node.register(unreachable);
                await(client).atMost(LIMIT).until(() -> {
                    call(client, "GET");
                    return ejections.count() > before;
                });
                node.deregister(unreachable);
            }
        }

        private static void cutOff(String host) {
            ChildProcess.runOrFail(DROP.formatted(host), List.of(ChildProcess.tool("nft"), "-f", "-"));
        }

        private ChildProcess start(String host, Semaphore gets) {
            ChildProcess process = ChildProcess.start(java(StoreProcess.class, host, seed), line -> {
                if (line.startsWith("POST ")) {
                    posts.add(line);
                } else if (line.startsWith("GET ")) {
                    gets.release();
                }
            });
            for (GossipDiscovery node : callers.nodes()) {
                await().atMost(LIMIT)
                        .until(() -> node.select(SERVICE).instances().stream()
                                .anyMatch(it -> it.host().equals(host)));
            }
            return process;
        }

        private CompletableFuture<Void> callWithEach() {
            List<CompletableFuture<Void>> calls = new ArrayList<>();
            for (String client : callers.byName.keySet()) {
                for (String method : List.of("GET", "GET", "GET", "POST")) {
                    calls.add(CompletableFuture.runAsync(() -> call(client, method), threads));
                }
            }
            return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
        }

        private void call(String client, String method) {
            String body = method.equals("POST") ? UUID.randomUUID().toString() : "";
            try {
                assertThat(callers.byName.get(client).send().send("http", method, body))
                        .isEqualTo(200);
            } catch (Exception | AssertionError e) {
                failures.add(method + " of " + client + ": " + e);
            }
        }
    }
}
