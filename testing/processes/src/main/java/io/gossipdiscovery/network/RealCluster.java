package io.gossipdiscovery.network;

import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.processes.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes in real processes, in a network namespace of their own. Nodes have numbers from 1. Closing
 * the cluster ends everything.
 */
public final class RealCluster implements AutoCloseable {
    /** Every wait fails after this time. It is long, because no test checks speed. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_NODES_PER_PROCESS = 50;
    private static final int BASE_HEAP_MEGABYTES = 128;
    private static final int HEAP_MEGABYTES_PER_NODE = 6;

    private final Namespace namespace = Namespace.open();
    private final Faults faults = new Faults(namespace);
    private final EventLog log = new EventLog();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final SortedMap<Integer, ChildProcess> processesByNode = new TreeMap<>();

    /**
     * Starts nodes and waits until all of them know each other. The last one has a JVM of its own,
     * so it can be killed or frozen.
     */
    public static RealCluster start(int nodes) {
        RealCluster cluster = new RealCluster();
        for (int first = 1; first < nodes; first += MAX_NODES_PER_PROCESS) {
            cluster.startNodes(first, Math.min(MAX_NODES_PER_PROCESS, nodes - first));
        }
        cluster.startNodes(nodes, 1);
        cluster.awaitAllAlive();
        return cluster;
    }

    public Faults faults() {
        return faults;
    }

    public EventLog log() {
        return log;
    }

    public Namespace namespace() {
        return namespace;
    }

    /** Returns the numbers of all nodes that were started and not killed. */
    public List<Integer> nodes() {
        return List.copyOf(processesByNode.keySet());
    }

    /** Returns a range of node numbers. */
    public static List<Integer> nodes(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    /** Returns all nodes except some. */
    public List<Integer> others(Collection<Integer> nodes) {
        return nodes().stream().filter(node -> !nodes.contains(node)).toList();
    }

    public List<Integer> others(int node) {
        return others(List.of(node));
    }

    /** Starts a JVM that has room for some nodes and uses node 1 as the seed. */
    public ChildProcess startProcess(int nodes) {
        return startProcess(nodes, List.of(1));
    }

    ChildProcess startProcess(int nodes, List<Integer> seeds) {
        List<String> addresses = seeds.stream()
                .map(seed -> Addresses.host(seed) + ":" + Addresses.PORT)
                .toList();
        int heap = BASE_HEAP_MEGABYTES + nodes * HEAP_MEGABYTES_PER_NODE;
        return startProcess(Agent.class, heap, addresses, line -> log.add(Event.parse(line)));
    }

    /** Runs a program that is no node in the network of the cluster. */
    ChildProcess startProgram(Class<?> main, List<String> arguments, Consumer<String> output) {
        return startProcess(main, BASE_HEAP_MEGABYTES, arguments, output);
    }

    private ChildProcess startProcess(
            Class<?> main, int heapMegabytes, List<String> arguments, Consumer<String> output) {
        List<String> command = new ArrayList<>();
        command.addAll(List.of(ChildProcess.java(), ChildProcess.SAME_HOME, "-Xmx" + heapMegabytes + "m"));
        // Many JVMs share a small machine: one thread for the collector, and quick compilation.
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=error");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        ChildProcess process = ChildProcess.start(namespace.inside(command), output);
        processes.add(process);
        return process;
    }

    /** Starts nodes in a new JVM. Does not wait for them. */
    public void startNodes(int first, int count) {
        startNodes(startProcess(count), first, count);
    }

    /** Starts nodes in a running JVM. Does not wait for them. */
    public void startNodes(ChildProcess process, int first, int count) {
        nodes(first, count).forEach(node -> processesByNode.put(node, process));
        process.send("start " + first + " " + count);
    }

    /** Returns the JVM in which a node runs. */
    public ChildProcess processOf(int node) {
        return Objects.requireNonNull(processesByNode.get(node), () -> "Node " + node + " was not started");
    }

    /** Kills the JVM of a node. Returns the time just before. */
    public long kill(int node) {
        ChildProcess process = processOf(node);
        processesByNode.values().removeIf(process::equals);
        return process.kill();
    }

    public void awaitStarted(int node) {
        await("node " + node + " has started", () -> log.generation(node) > 0, () -> "");
    }

    /** Waits until all nodes consider each other alive. */
    public void awaitAllAlive() {
        awaitAllAlive(nodes());
    }

    public void awaitAllAlive(Collection<Integer> nodes) {
        await("all nodes are alive for each other", () -> log.areAllAlive(nodes), () -> notAlive(nodes));
    }

    /** Waits until all other nodes have removed that generation of a member. */
    public void awaitRemoved(int member, long generation) {
        List<Integer> others = others(member);
        await(
                "all nodes have removed node " + member,
                () -> log.isRemoved(others, member, generation),
                () -> statuses(others, member));
    }

    /** Waits until all other nodes consider a member suspect, so that no caller uses it. */
    public void awaitAvoided(int member) {
        List<Integer> others = others(member);
        long generation = log.generation(member);
        await(
                "all nodes avoid node " + member,
                () -> log.isAvoided(others, member, generation),
                () -> statuses(others, member));
    }

    /** Waits until all other nodes have received new metadata of a member since a mark. */
    public void awaitMetadata(int member, int mark) {
        List<Integer> others = others(member);
        Predicate<Event> received = e -> e.kind() == Kind.METADATA && e.member() == member;
        await(
                "all nodes have the metadata of node " + member,
                () -> log.noticedBy(mark, received).containsAll(others),
                () -> log.noticedBy(mark, received));
    }

    /**
     * Waits until a condition holds.
     *
     * @param actual describes the situation for the error message
     */
    public static void await(String expected, BooleanSupplier condition, Supplier<?> actual) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("Not within " + LIMIT + ": " + expected + ". Actual: " + actual.get());
            }
            pause(POLL_INTERVAL);
        }
    }

    /** Lets time pass while a fault lasts. */
    public static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits 2 to 4 seconds, so that faults hit different moments of a protocol period. */
    public static void pauseRandomly() {
        pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(2_000, 4_000)));
    }

    private Map<Integer, List<Integer>> notAlive(Collection<Integer> nodes) {
        Map<Integer, List<Integer>> notAlive = new TreeMap<>();
        nodes.forEach(node -> notAlive.put(node, log.notAlive(node, nodes)));
        notAlive.values().removeIf(List::isEmpty);
        return notAlive;
    }

    private Map<Integer, String> statuses(Collection<Integer> nodes, int member) {
        return nodes.stream()
                .collect(Collectors.toMap(Function.identity(), node -> String.valueOf(log.status(node, member))));
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
        processes.forEach(ChildProcess::close);
        namespace.close();
    }
}
