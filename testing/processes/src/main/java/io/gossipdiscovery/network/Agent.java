package io.gossipdiscovery.network;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.Event.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/**
 * The main class of a JVM that runs nodes. It prints one {@link Event} per line and reads one
 * command per line. It ends at the end of its input, so it never outlives the test.
 *
 * <pre>
 * warm NODE             starts and stops a node of another cluster, to load all classes
 * start FIRST COUNT     starts several nodes at once
 * register NODE ID      registers another instance of the service "app"
 * deregister NODE ID    removes that instance
 * leave NODE            stops a node, which sends a leave message
 * counters NODE         prints the counters of a node
 * </pre>
 */
final class Agent {
    /** All nodes encrypt their packets, as they do in production. */
    private static final String KEY = "bm8gc2VjcmV0OiBvbmx5IGZvciBuZXR3b3JrIHRlc3Q=";

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private final String[] seeds;
    private final LinkedBlockingQueue<String> output = new LinkedBlockingQueue<>();
    private final ConcurrentMap<Integer, Started> nodes = new ConcurrentHashMap<>();
    private final ConcurrentMap<Integer, CompletableFuture<Void>> leaving = new ConcurrentHashMap<>();

    private Agent(String[] seeds) {
        this.seeds = seeds;
    }

    private record Started(GossipDiscovery discovery, EventReporter reporter) {
        void report(Kind kind) {
            reporter.report(kind, discovery.self().generation(), 0);
        }
    }

    /** The arguments are the addresses of the seeds. */
    public static void main(String[] seeds) throws IOException {
        Agent agent = new Agent(seeds);
        Thread printer = new Thread(agent::print, "printer");
        printer.setDaemon(true);
        printer.start();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            agent.run(line.split(" "));
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(String[] command) {
        int node = Integer.parseInt(command[1]);
        switch (command[0]) {
            case "warm" -> warm(node);
            case "start" -> startAtOnce(node, Integer.parseInt(command[2]));
            case "register" -> changing(node).register(instance(node, command[2]));
            case "deregister" -> changing(node).deregister(instance(node, command[2]));
            case "leave" -> leave(node);
            case "counters" -> printCounters(node);
            default -> throw new IllegalArgumentException(String.join(" ", command));
        }
    }

    private void warm(int node) {
        NodeConfig config = config(node).cluster("warm");
        try (GossipDiscovery discovery = Node.start(config)) {
            discovery.register(instance(node, "warm"));
        }
        reporter(node).report(Kind.WARM, 0, 0);
    }

    /** Each node starts on a thread of its own. Returns when all have started. */
    private void startAtOnce(int first, int count) {
        CompletableFuture<?>[] starts = IntStream.range(first, first + count)
                .mapToObj(node -> runAsync(() -> start(node), r -> new Thread(r).start()))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(starts).join();
    }

    private void start(int node) {
        CompletableFuture<Void> former = leaving.remove(node);
        if (former != null) {
            former.join(); // until then it still uses the port
        }
        EventReporter reporter = reporter(node);
        reporter.report(Kind.STARTING, 0, 0);
        GossipDiscovery discovery = Node.start(config(node), reporter);
        Started running = new Started(discovery, reporter);
        nodes.put(node, running);
        discovery.register(instance(node, "first"));
        running.report(Kind.STARTED);
    }

    private NodeConfig config(int node) {
        return NodeConfig.lan()
                .cluster("network-tests")
                .bind(Addresses.host(node), Addresses.PORT)
                .key(KEY)
                .seeds(seeds);
    }

    private GossipDiscovery changing(int node) {
        running(node).report(Kind.CHANGING);
        return running(node).discovery();
    }

    private void leave(int node) {
        running(node).report(Kind.LEAVING);
        leaving.put(node, running(node).discovery().leave(LEAVE_TIMEOUT));
        nodes.remove(node);
    }

    private Started running(int node) {
        return Objects.requireNonNull(nodes.get(node), () -> "Node " + node + " does not run");
    }

    private void printCounters(int node) {
        Map<String, Long> counters = running(node).discovery().diagnostics().counters();
        EventReporter reporter = running(node).reporter();
        reporter.report(Kind.FAILURES, 0, counters.getOrDefault("failures", 0L));
        reporter.report(Kind.FOREIGN_PACKETS, 0, counters.getOrDefault("rejected.foreign", 0L));
    }

    private static Instance instance(int node, String id) {
        return Instance.of("app", node + "-" + id, Addresses.host(node), 8080);
    }

    /** Event loops call the reporter, so it only adds to a queue. */
    private EventReporter reporter(int node) {
        return new EventReporter(node, event -> output.add(event.line()));
    }

    private void print() {
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        try {
            while (true) {
                out.println(output.take());
                if (output.isEmpty()) {
                    out.flush();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
