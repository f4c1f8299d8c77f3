package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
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
        /** Packets between the nodes of a site. */
        GOSSIP,
        /** The agents that register other programs. */
        AGENTS,
        /** Polls, DNS or the link nodes themselves. */
        LINKS,
        /** All instances of a service answer with errors. */
        CALLS,
        /** A firewall passes the links, but not the calls to another site. */
        STANDBY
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
    private final SimSite home;
    private final List<Fault> active = new ArrayList<>();
    private final Map<Scope, Duration> beganAt = new HashMap<>();
    private final Map<Scope, Duration> changedAt = new HashMap<>();

    Faults(World world, SimSite home) {
        this.world = world;
        this.home = home;
    }

    boolean isActive(Scope scope) {
        return active.stream().anyMatch(it -> it.scope == scope);
    }

    boolean blocksOnlyOneProtocol() {
        return active.size() == 1 && active.get(0).gossip instanceof BlockedLinks;
    }

    /** Returns whether a fault of this scope has been active for all of the given time. */
    boolean hasLasted(Scope scope, Duration time) {
        return isActive(scope)
                && world.since(beganAt.getOrDefault(scope, world.now())).compareTo(time) >= 0;
    }

    /** Returns when a fault of this scope has last begun or ended. */
    Duration lastChange(Scope scope) {
        return changedAt.getOrDefault(scope, Duration.ZERO);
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
        if (!running(home.agents.stream()).isEmpty()) {
            kinds.add(this::agentsDown);
        }
        if (!home.linked.isEmpty()) {
            kinds.addAll(List.of(this::polls, this::linkNodesDown, this::linkNodesDown, this::standby));
        }
        start(world.pick(kinds).get(), duration);
    }

    /** Splits the gossip between these processes and all others. */
    void startPartition(List<NodeProcess> side, Duration duration) {
        start(partition(side), duration);
    }

    private void start(Fault fault, Duration duration) {
        world.tell(fault.text + ", for " + duration.toSeconds() + " s");
        if (!isActive(fault.scope)) {
            beganAt.put(fault.scope, world.now());
        }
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
        SimSite site = world.random.nextBoolean() ? home : world.pick(List.copyOf(world.names.values()));
        List<NodeProcess> side =
                world.random.nextBoolean() ? List.of(world.pick(site.alive())) : world.some(site.alive());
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
            case 4 -> onGossip("gossip with " + side + " is rejected", () -> between(site, side, this::reject));
            case 5, 6 -> oneProtocol(site, side);
            default -> partition(side);
        };
    }

    /** Drops UDP or TCP on all or some of the links to a side, from it, or of the whole site. */
    private Fault oneProtocol(SimSite site, List<NodeProcess> side) {
        TransportKind transport = world.pick(List.of(TransportKind.values()));
        String way = world.pick(List.of("to", "from", "with", "everywhere, also with"));
        double share = world.random.nextBoolean() ? 1 : world.random.nextDouble();
        List<int[]> links = new ArrayList<>();
        for (NodeProcess from : site.processes) {
            for (NodeProcess to : site.processes) {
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

    private static void between(SimSite site, List<NodeProcess> side, BiConsumer<NodeProcess, NodeProcess> action) {
        for (NodeProcess other : site.processes) {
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

    private Result dropOrReject() {
        return world.random.nextBoolean() ? Result.NO_REPLY : Result.REFUSED;
    }

    private Fault dns() {
        world.dnsFaults++;
        return other(Scope.LINKS, "DNS fails", () -> world.dnsFaults--);
    }

    private Fault polls() {
        List<String> cut =
                world.some(home.linkNodes).stream().map(it -> it.process.host).toList();
        Result result = dropOrReject();
        return other(
                Scope.LINKS,
                "the polls of " + cut + " end with " + result,
                world.firewall.add(Firewall.Traffic.LINK, (from, to) -> cut.contains(from), result));
    }

    private Fault agentsDown() {
        return down(Scope.AGENTS, home, running(home.agents.stream()));
    }

    private Fault linkNodesDown() {
        SimSite site = world.random.nextBoolean() ? home : world.pick(List.copyOf(world.names.values()));
        List<NodeProcess> all = running(site.linkNodes.stream().map(it -> it.process));
        if (all.isEmpty() || !canReplace(site, 2 * all.size()) || world.random.nextInt(4) > 0) {
            return down(Scope.LINKS, site, all);
        }
        boolean isClusterKey = world.random.nextBoolean();
        all.forEach(it -> site.startLinkNode(isClusterKey));
        all.forEach(site::stop);
        List<NodeProcess> wrong =
                List.copyOf(site.processes.subList(site.processes.size() - all.size(), site.processes.size()));
        return new Fault(
                Scope.LINKS,
                "the link nodes %s are replaced by %s with a wrong key for the %s"
                        .formatted(all, wrong, isClusterKey ? "cluster" : "link"),
                () -> world.cluster.network().changeKey(indexesOf(isClusterKey ? wrong : List.of())),
                () -> {
                    wrong.forEach(site::startLike);
                    wrong.forEach(site::stop);
                });
    }

    /** Leaves machines for the other faults and for the end of the run. */
    boolean canReplace(SimSite site, int count) {
        return site.hasRoom(count + 8);
    }

    private static List<NodeProcess> running(Stream<NodeProcess> processes) {
        return processes.filter(NodeProcess::isServing).toList();
    }

    private Fault down(Scope scope, SimSite site, List<NodeProcess> all) {
        List<NodeProcess> chosen = all.isEmpty() || world.random.nextBoolean() ? all : world.some(all);
        int way = canReplace(site, chosen.size()) ? world.random.nextInt(4) : 0;
        if (way == 0) {
            chosen.forEach(it -> world.cluster.pause(it.index));
            return other(
                    scope,
                    chosen + " are paused",
                    () -> chosen.stream().filter(NodeProcess::isAlive).forEach(NodeProcess::resume));
        }
        chosen.forEach(way == 1 ? site::stop : it -> site.kill(it, way == 2));
        return other(
                scope,
                chosen + List.of(" stop", " crash", " are killed").get(way - 1),
                () -> chosen.forEach(site::startLike));
    }

    private Fault errors() {
        List<Program> sick = world.programs.values().stream()
                .filter(it -> it.service().equals(SimSite.ORDERS) && !it.answersWithErrors)
                .toList();
        sick.forEach(it -> it.answersWithErrors = true);
        return other(
                Scope.CALLS,
                "all instances of orders answer with errors",
                () -> sick.forEach(it -> it.answersWithErrors = false));
    }

    private Fault standby() {
        String site = world.pick(home.linked);
        Result result = dropOrReject();
        return other(
                Scope.STANDBY,
                "calls to " + site + " end with " + result,
                world.firewall.add(
                        Firewall.Traffic.CALL,
                        (from, to) -> world.program(to).site.equals(site)
                                && home.processes.stream().anyMatch(it -> it.host.equals(from)),
                        result));
    }
}
