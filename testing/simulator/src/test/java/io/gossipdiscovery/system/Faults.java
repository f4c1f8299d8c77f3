package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.sim.network.SimNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates faults, and knows which of them are active. */
final class Faults {
    /** What a fault breaks. The checks expect more of the system the less is broken. */
    enum Scope {
        /** Packets between the nodes. */
        GOSSIP,
        /** The agent that registers the programs without a node. */
        AGENT,
        /** The lookup of seeds. */
        DNS,
        /** All instances of a service answer with errors. */
        CALLS
    }

    /**
     * An active fault.
     *
     * @param gossip breaks the gossip network, and runs again if another fault has healed that
     * @param repair ends everything else about the fault
     */
    private record Fault(Scope scope, String text, Runnable gossip, Runnable repair) {}

    /** The loss of one protocol on some links, each given as the indexes of sender and receiver. */
    private record BlockedLinks(SimNetwork network, TransportKind transport, List<int[]> links) implements Runnable {
        @Override
        public void run() {
            links.forEach(it -> network.block(transport, it[0], it[1]));
        }
    }

    private final World world;
    private final Platform platform;
    private final List<Fault> active = new ArrayList<>();
    private final Map<Scope, Duration> changedAt = new HashMap<>();

    Faults(World world) {
        this.world = world;
        platform = world.platform;
    }

    boolean isActive(Scope scope) {
        return active.stream().anyMatch(it -> it.scope == scope);
    }

    boolean blocksOnlyOneProtocol() {
        return active.size() == 1 && active.get(0).gossip instanceof BlockedLinks;
    }

    /** Returns whether no fault of these scopes has been active for the given time. */
    boolean isCalm(Duration time, Scope... scopes) {
        return Stream.of(scopes)
                .allMatch(it -> !isActive(it)
                        && world.since(changedAt.getOrDefault(it, time.negated()))
                                        .compareTo(time)
                                >= 0);
    }

    /** Starts a random fault that the topology allows, and ends it after the given time. */
    void startAny(Duration duration) {
        List<Supplier<Fault>> kinds = new ArrayList<>(List.of(this::gossip, this::gossip, this::dns, this::errors));
        platform.agents.stream().filter(NodeProcess::isServing).forEach(it -> kinds.add(() -> agentDown(it)));
        start(world.pick(kinds).get(), duration);
    }

    /** Splits the gossip between these processes and all others. */
    void startPartition(List<NodeProcess> side, Duration duration) {
        start(partition(side), duration);
    }

    private void start(Fault fault, Duration duration) {
        world.tell(fault.text + ", for " + duration.toSeconds() + " s");
        active.add(fault);
        changedAt.put(fault.scope, world.now());
        fault.gossip.run();
        world.in(duration, () -> end(fault));
    }

    private void end(Fault fault) {
        world.tell("repaired: " + fault.text);
        active.removeIf(it -> it == fault);
        changedAt.put(fault.scope, world.now());
        fault.repair.run();
        world.cluster.network().heal();
        active.forEach(it -> it.gossip.run());
    }

    private Fault gossip() {
        List<NodeProcess> side =
                world.random.nextBoolean() ? List.of(world.pick(platform.alive())) : world.some(platform.alive());
        int[] nodes = indexesOf(side);
        SimNetwork network = world.cluster.network();
        return switch (world.random.nextInt(8)) {
            case 0 -> onGossip("no gossip reaches " + side, () -> network.deafen(nodes));
            case 1 -> onGossip("no gossip leaves " + side, () -> network.mute(nodes));
            case 2 -> onGossip(side + " have another key", () -> network.changeKey(nodes));
            case 3 ->
                onGossip(
                        "the gossip port of " + side + " is filtered",
                        () -> IntStream.of(nodes).forEach(network::filterPort));
            case 4 -> onGossip("gossip with " + side + " is rejected", () -> between(side, this::reject));
            case 5, 6 -> oneProtocol(side);
            default -> partition(side);
        };
    }

    /** Drops UDP or TCP on all or some of the links to a side, from it, or of the whole cluster. */
    private Fault oneProtocol(List<NodeProcess> side) {
        TransportKind transport = world.pick(List.of(TransportKind.values()));
        String way = world.pick(List.of("to", "from", "with", "everywhere, also with"));
        double share = world.random.nextBoolean() ? 1 : world.random.nextDouble();
        List<int[]> links = new ArrayList<>();
        for (NodeProcess from : platform.processes) {
            for (NodeProcess to : platform.processes) {
                boolean isBlocked = switch (way) {
                    case "to" -> side.contains(to);
                    case "from" -> side.contains(from);
                    case "with" -> side.contains(from) != side.contains(to);
                    default -> true;
                };
                if (isBlocked && world.random.nextDouble() < share) {
                    links.add(new int[] {from.index, to.index});
                }
            }
        }
        return onGossip(
                "%s is dropped %s %s, on %d links".formatted(transport, way, side, links.size()),
                new BlockedLinks(world.cluster.network(), transport, links));
    }

    private Fault partition(List<NodeProcess> side) {
        return onGossip(
                "gossip with " + side + " is dropped",
                () -> world.cluster.network().isolate(indexesOf(side)));
    }

    private static int[] indexesOf(List<NodeProcess> processes) {
        return processes.stream().mapToInt(it -> it.index).toArray();
    }

    private void reject(NodeProcess from, NodeProcess to) {
        world.cluster.network().block(TransportKind.UDP, from.index, to.index);
        world.cluster.network().rejectTcp(from.index, to.index);
    }

    private void between(List<NodeProcess> side, BiConsumer<NodeProcess, NodeProcess> action) {
        for (NodeProcess other : platform.processes) {
            if (!side.contains(other)) {
                side.forEach(it -> action.accept(it, other));
                side.forEach(it -> action.accept(other, it));
            }
        }
    }

    private static Fault onGossip(String text, Runnable action) {
        return new Fault(Scope.GOSSIP, text, action, () -> {});
    }

    private static Fault other(Scope scope, String text, Runnable repair) {
        return new Fault(scope, text, () -> {}, repair);
    }

    private Fault dns() {
        world.dnsFaults++;
        return other(Scope.DNS, "DNS fails", () -> world.dnsFaults--);
    }

    /** Leaves machines for the other faults and for the end of the run. */
    boolean canReplace(int count) {
        return platform.hasRoom(count + 8);
    }

    /** The programs of the agent keep running meanwhile. */
    private Fault agentDown(NodeProcess agent) {
        if (!canReplace(1) || world.random.nextInt(3) == 0) {
            world.cluster.pause(agent.index);
            return other(Scope.AGENT, "the agent " + agent + " is paused", agent::resume);
        }
        boolean withMachine = world.random.nextBoolean();
        platform.kill(agent, withMachine);
        return other(
                Scope.AGENT, "the agent " + agent + (withMachine ? " crashes" : " is killed"), platform::startAgent);
    }

    private Fault errors() {
        List<Program> sick = world.programs.values().stream()
                .filter(it -> it.service().equals(Platform.ORDERS) && !it.answersWithErrors)
                .toList();
        sick.forEach(it -> it.answersWithErrors = true);
        return other(
                Scope.CALLS,
                "all instances of orders answer with errors",
                () -> sick.forEach(it -> it.answersWithErrors = false));
    }
}
