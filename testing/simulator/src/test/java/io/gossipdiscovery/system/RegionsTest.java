package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;

/**
 * One cluster spans three regions, of which two are cut apart while the third reaches both. Spring's zone preference
 * keeps a call within its region only as long as the list has an instance there.
 */
@Tag("simulate")
class RegionsTest {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration LONGEST_CUT = Duration.ofMinutes(5);

    /** The time after a cut in which each node lists all instances again. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    @RandomSeeds(value = 300, countProperty = "sim.regions")
    void eachLookupHasALocalInstanceAndAllAreListedSoonAfterACut(long seed) {
        Run run = new Run(seed);
        World world = run.world;
        run.lookUpFor(Duration.ofSeconds(10));

        for (int cuts = world.random.nextInt(1, 4); cuts > 0; cuts--) {
            Runnable repair = run.cut();
            run.lookUpFor(world.between(Duration.ofSeconds(2), LONGEST_CUT));
            repair.run();
            if (cuts > 1 && world.random.nextBoolean()) {
                run.lookUpFor(world.between(Duration.ofSeconds(1), RECOVERY)); // the next cut interrupts the recovery
            } else {
                run.checkRecovery();
                run.lookUpFor(world.between(RECOVERY, Duration.ofMinutes(1)));
            }
        }

        System.out.printf(
                "seed %d: %d lookups, %d of them incomplete, slowest recovery %d ms%n",
                seed, run.lookups, run.incompleteLookups, run.slowestRecovery.toMillis());
    }

    private record Node(String region, NodeProcess process, RoundRobinCaller caller) {}

    /** Each region has several instances, and callers that cannot rely on an instance of their own. */
    private static final class Run {
        final World world;
        final List<Node> nodes = new ArrayList<>();
        final int instances;
        long lookups;
        long incompleteLookups;
        Duration slowestRecovery = Duration.ZERO;

        Run(long seed) {
            world = new World(seed);
            for (String region : List.of("east", "west", "north")) {
                for (int left = world.random.nextInt(2, 6); left > 0; left--) {
                    start(region, Platform.ORDERS);
                }
                for (int left = world.random.nextInt(1, 3); left > 0; left--) {
                    start(region, "shop");
                }
            }
            instances = world.platform.running(Platform.ORDERS).size();
            double loss = world.pick(List.of(0.0, 0.0, 0.01, 0.03));
            world.tell("the share of the packets that is lost between regions is " + loss);
            LinkQuality far = LinkQuality.calm()
                    .withDelay(Duration.ofMillis(38), Duration.ofMillis(42))
                    .withLoss(loss);
            forEachPair((from, to) -> {
                if (!from.region.equals(to.region)) {
                    world.cluster.network().setQuality(from.process.index, to.process.index, far);
                }
            });
            world.cluster.runFor(Duration.ofSeconds(45));
            assertThat(nodes).allMatch(it -> isComplete(it.caller.list()));
        }

        private void start(String region, String service) {
            NodeProcess process =
                    world.platform.startProvider(service, it -> it.withMetadata(NodeMetadata.ZONE, region));
            RoundRobinCaller caller = new RoundRobinCaller(process, Platform.ORDERS);
            process.answers.add(caller.balancer);
            if (!service.equals(Platform.ORDERS)) {
                process.every(1000, caller::call); // a node checks the ports of a service more often if it calls it
            }
            nodes.add(new Node(region, process, caller));
            world.tell("%s runs %s in %s".formatted(process, service, region));
        }

        private void forEachPair(BiConsumer<Node, Node> action) {
            nodes.forEach(from -> nodes.forEach(to -> action.accept(from, to)));
        }

        /** Drops all packets from east to west, and perhaps those in the other direction. Returns the repair. */
        Runnable cut() {
            boolean isMutual = world.random.nextBoolean();
            world.tell(isMutual ? "east and west are cut apart" : "nothing from east reaches west");
            List<String> east = hostsIn("east");
            List<String> west = hostsIn("west");
            forEachPair((from, to) -> {
                if (east.contains(from.process.host) && west.contains(to.process.host)) {
                    world.cluster.network().block(from.process.index, to.process.index);
                    if (isMutual) {
                        world.cluster.network().block(to.process.index, from.process.index);
                    }
                }
            });
            // A connection needs both directions, so calls and port checks always fail on both sides.
            Runnable open = world.firewall.add(
                    (from, to) -> east.contains(from) && west.contains(to) || west.contains(from) && east.contains(to),
                    Result.NO_REPLY);
            return () -> {
                world.tell("the cut ends");
                open.run();
                world.cluster.network().heal();
            };
        }

        private List<String> hostsIn(String region) {
            return nodes.stream()
                    .filter(it -> it.region.equals(region))
                    .map(it -> it.process.host)
                    .toList();
        }

        void checkRecovery() {
            Duration start = world.now();
            while (!step()) {
                if (world.since(start).compareTo(RECOVERY) >= 0) {
                    throw world.violation("Some nodes still leave instances out: "
                            + nodes.stream()
                                    .filter(it -> !isComplete(it.caller.list()))
                                    .map(Run::describe)
                                    .toList());
                }
            }
            if (world.since(start).compareTo(slowestRecovery) > 0) {
                slowestRecovery = world.since(start);
            }
        }

        void lookUpFor(Duration duration) {
            for (long left = duration.dividedBy(STEP); left > 0; left--) {
                step();
            }
        }

        /** Lets a moment pass, and checks a lookup on each node. Returns whether all have listed everything. */
        private boolean step() {
            world.cluster.runFor(STEP);
            long before = incompleteLookups;
            for (Node node : nodes) {
                List<Program> listed = node.caller.list();
                lookups++;
                incompleteLookups += isComplete(listed) ? 0 : 1;
                if (listed.stream()
                        .noneMatch(
                                it -> node.region.equals(it.instance.metadata().get(NodeMetadata.ZONE)))) {
                    throw world.violation("A lookup has no local instance: " + describe(node));
                }
            }
            return incompleteLookups == before;
        }

        private boolean isComplete(List<Program> listed) {
            return listed.size() == instances;
        }

        private static String describe(Node node) {
            List<String> states = node.process.catalog().all(Platform.ORDERS).stream()
                    .map(it -> it.instance().host() + " " + it.state())
                    .toList();
            return "%s in %s has %s".formatted(node.process, node.region, states);
        }
    }
}
