package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.node.Library;
import io.gossipdiscovery.bench.libraries.node.Node;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Nodes of one library in this process. All have the first one as their seed. */
final class Cluster implements AutoCloseable {
    /** After this time, a measurement ends without a result. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    /** Time between two looks at a node. */
    private static final long POLL_NANOS = 1_000_000;

    /** Ports are not used again, because some libraries remember dead members. */
    private static int nextPort = 10_000;

    private final Library library;
    private final int seed = nextPort;
    private final SortedSet<Integer> members = new TreeSet<>();

    /** The members in this process. */
    private final Map<Integer, CompletableFuture<Node>> nodes = new TreeMap<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Starts the first node. */
    Cluster(Library library) {
        this.library = library;
        startNode();
        awaitMembers();
    }

    int size() {
        return members.size();
    }

    /** Returns the port of the newest member. */
    int lastPort() {
        return members.last();
    }

    Node node(int port) {
        return nodes.get(port).join();
    }

    /** Starts more nodes at once. Returns how long it takes until all know each other. */
    double start(int count) {
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            startNode();
        }
        return secondsUntil(start, this::knowsAll);
    }

    /**
     * Starts more nodes, each when all know the one before. Some libraries cannot start many nodes
     * at once.
     */
    void join(int count) {
        for (int i = 0; i < count; i++) {
            startNode();
            awaitMembers();
        }
    }

    private void startNode() {
        int port = nextPort++;
        members.add(port);
        CompletableFuture<Node> node = new CompletableFuture<>();
        nodes.put(port, node);
        run(() -> node.complete(library.start(port, seed)));
    }

    /** Starts a node in its own process, and returns when all others know it. */
    Process joinProcess() throws Exception {
        int port = nextPort++;
        Process process = library.startProcess(port, seed);
        members.add(port);
        awaitMembers();
        return process;
    }

    private void awaitMembers() {
        if (secondsUntil(System.nanoTime(), this::knowsAll) == Double.POSITIVE_INFINITY) {
            throw new IllegalStateException("The nodes do not find each other: " + members);
        }
    }

    private boolean knowsAll(Node node) {
        return node.members().equals(members);
    }

    /**
     * Returns how long it takes from the start until all nodes in this process fulfil a condition,
     * or infinity if it takes longer than {@link #LIMIT}.
     */
    double secondsUntil(long start, Predicate<Node> condition) {
        while (System.nanoTime() - start < LIMIT.toNanos()) {
            // Looks at one node again and again, and at the others only when it is ready.
            Optional<CompletableFuture<Node>> late = nodes.values().stream()
                    .filter(node -> !test(node, condition))
                    .findFirst();
            if (late.isEmpty()) {
                return (System.nanoTime() - start) / 1e9;
            }
            while (!test(late.get(), condition) && System.nanoTime() - start < LIMIT.toNanos()) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    private static boolean test(CompletableFuture<Node> node, Predicate<Node> condition) {
        return node.isDone() && condition.test(node.join());
    }

    /** Returns how long it takes until no node in this process knows a member any more. */
    double secondsUntilGone(long start, int port) {
        members.remove(port);
        return secondsUntil(start, node -> !node.members().contains(port));
    }

    /** Lets a node leave, and returns before it has left. */
    void leave(int port) {
        Node leaving = node(port);
        nodes.remove(port);
        run(leaving::leave);
    }

    private interface Task {
        void run() throws Exception;
    }

    private void run(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (Exception e) {
                e.printStackTrace();
            }
        });
    }

    /** Waits, so that the next event does not follow the timers of the nodes. */
    static void pauseRandomly() throws InterruptedException {
        Thread.sleep(500 + ThreadLocalRandom.current().nextInt(1000));
    }

    /** Stops all nodes in this process. */
    @Override
    public void close() {
        nodes.values().forEach(node -> run(() -> node.join().close()));
        threads.shutdown();
        try {
            threads.awaitTermination(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
