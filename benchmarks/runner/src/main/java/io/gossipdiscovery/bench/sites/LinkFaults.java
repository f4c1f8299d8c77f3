package io.gossipdiscovery.bench.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.links;
import static io.gossipdiscovery.network.sites.Fact.state;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.sites.Fact;
import io.gossipdiscovery.network.sites.Sites;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Kills and cuts in {@link Sites#three}, with the default settings. */
final class LinkFaults {
    private static final int FIRST_VICTIM = 100;
    private static final int VICTIMS_AT_ONCE = 10;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    /** Two link nodes on each side of the wire ask the other side. */
    private static final int POLLS = 4;

    private LinkFaults() {}

    /** Kills instances in us, and measures until the last node of eu no longer calls them. */
    static List<Row> kills() throws IOException {
        Durations times = new Durations();
        try (Sites sites = Sites.three(false)) {
            int end = FIRST_VICTIM + Benchmark.repeats(50);
            for (int first = FIRST_VICTIM; first < end; first += VICTIMS_AT_ONCE) {
                int[] victims =
                        IntStream.range(first, Math.min(end, first + VICTIMS_AT_ONCE)).toArray();
                IntStream.of(victims).forEach(victim -> sites.start("us", victim));
                sites.awaitStarted();
                sites.register("us", "orders", victims);
                sites.await("eu", called("orders--us"), sites.hosts("us", victims));
                RealCluster.pause(SETTLE_TIME);
                for (int victim : victims) {
                    pauseRandomly();
                    String host = sites.hosts("us", victim);
                    long killed = sites.kill("us", victim);
                    times.add(
                            sites.awaitThat("eu", called("orders--us"), it -> !it.contains(host))
                                    - killed);
                }
            }
        }
        return List.of(Row.of("kill -9: the last node of another site knows", "%s", times));
    }

    /** Measures an idle wire. Then cuts it, kills link nodes, and kills a whole site. */
    static List<Row> cuts() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (Sites sites = Sites.three(false)) {
            RealCluster.pause(SETTLE_TIME);
            long beginning = System.nanoTime();
            rows.add(idle(sites));
            rows.addAll(cutAndHeal(sites));
            rows.add(killOneLinkNode(sites));
            sites.kill("eu", 2);
            sites.await("ap", state("eu"), "DISCONNECTED");
            IntStream.of(1, 3).forEach(node -> sites.kill("us", node));
            RealCluster.pause(SETTLE_TIME);
            rows.add(
                    Row.of(
                            "live members suspected during these faults",
                            "%d",
                            sites.wrongSuspicions(beginning).size()));
        }
        return rows;
    }

    private static Row idle(Sites sites) {
        long before = sites.wan().bytes("eu", "us");
        RealCluster.pause(IDLE_TIME);
        long perSecond = (sites.wan().bytes("eu", "us") - before) / IDLE_TIME.toSeconds();
        return Row.of(
                "idle link, with the headers of Ethernet",
                "%,d bytes a second for a link node; %,d for all four",
                perSecond / POLLS,
                perSecond);
    }

    private static List<Row> cutAndHeal(Sites sites) {
        Durations disconnected = new Durations();
        Durations linked = new Durations();
        for (int i = 0; i < Benchmark.repeats(5); i++) {
            pauseRandomly();
            long cut = sites.wan().cut("eu", "us");
            disconnected.add(sites.await("eu", state("us"), "DISCONNECTED") - cut);
            pauseRandomly();
            long healed = sites.wan().heal("eu", "us");
            linked.add(sites.await("eu", state("us"), "LINKED") - healed);
            sites.await("eu", links("us"), "2");
            sites.await("us", links("eu"), "2");
        }
        return List.of(
                Row.of("link cut: the site is disconnected for the last node", "%s", disconnected),
                Row.of("link healed: the site is linked for the last node", "%s", linked));
    }

    /** A change of what a node calls counts as missing, because no instance starts or stops. */
    private static Row killOneLinkNode(Sites sites) {
        long killed = sites.kill("eu", 1);
        sites.kill("us", 2);
        RealCluster.pause(Duration.ofSeconds(5));
        List<Fact> facts = sites.facts().since(killed);
        return Row.of(
                "one link node of each site killed",
                "imports missing %d times, a site disconnected %d times",
                facts.stream().filter(it -> it.topic().startsWith(called(""))).count(),
                facts.stream().filter(it -> it.value().equals("DISCONNECTED")).count());
    }

    /** Lets a fault hit any moment of a poll, which takes a second. */
    private static void pauseRandomly() {
        RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(100, 1_100)));
    }
}
