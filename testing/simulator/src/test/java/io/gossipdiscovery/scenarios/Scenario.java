package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MAXIMUM_FACTOR;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.network.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** What many scenarios need. */
public final class Scenario {
    private Scenario() {}

    /** Starts a cluster with default settings, see {@link #formed(SimSetup)}. */
    public static SimCluster formed(int nodes, long seed, String scenario) {
        return formed(SimCluster.of(nodes).seed(seed).scenario(scenario).seeds(0, 1, 2));
    }

    /** Starts a cluster and waits until all nodes know each other and have no news left. */
    public static SimCluster formed(SimSetup setup) {
        SimCluster cluster = setup.build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        cluster.runFor(Duration.ofSeconds(5));
        assertThat(cluster.detections().all()).isEmpty();
        return cluster;
    }

    /** Returns what all nodes together have sent. */
    public static Traffic traffic(SimCluster cluster) {
        Traffic sum = Traffic.NONE;
        for (int i = 0; i < cluster.size(); i++) {
            sum = sum.plus(cluster.node(i).traffic());
        }
        return sum;
    }

    public static int[] range(int from, int to) {
        return IntStream.range(from, to).toArray();
    }

    /**
     * Returns how long it takes at most until all nodes see a crashed one as DEAD, if no packets
     * are lost: one node probes it, then the longest suspicion timeout passes.
     */
    public static Duration detectionBound(NodeConfig config, int nodes) {
        return config.get(PROBE_INTERVAL)
                .multipliedBy(Math.min(2L * nodes, 10))
                .plusNanos(config.nanos(PROBE_TIMEOUT) * config.get(PROBE_ATTEMPTS))
                .plus(config.get(SUSPICION_MINIMUM).multipliedBy(config.get(SUSPICION_MAXIMUM_FACTOR)))
                .plusSeconds(2);
    }

    /** Whether all other running nodes see a member with this status. Null means unknown. */
    public static boolean everyoneSees(SimCluster cluster, int member, MemberStatus status) {
        for (int i = 0; i < cluster.size(); i++) {
            if (i != member
                    && cluster.node(i).isRunning()
                    && cluster.node(i).status(member).orElse(null) != status) {
                return false;
            }
        }
        return true;
    }

    /** Returns the ids of all instances that an application on a node would see. */
    public static TreeSet<String> catalogIds(SimNode node) {
        TreeSet<String> ids = new TreeSet<>();
        Catalog catalog = node.catalog();
        for (String service : catalog.services()) {
            for (CatalogEntry listing : catalog.all(service)) {
                ids.add(listing.instance().id());
            }
        }
        return ids;
    }

    public static Instance instance(String id) {
        return Instance.of("parcels", id, "10.9.9.9", 9000);
    }

    /** Returns more instances than fit into a UDP packet. */
    public static List<Instance> manyInstances() {
        Map<String, String> metadata = new TreeMap<>();
        for (int i = 0; i < 10; i++) {
            metadata.put("some-name-" + i, "a value of some length " + i);
        }
        List<Instance> many = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            many.add(instance("parcels-" + i).withMetadata(metadata));
        }
        return many;
    }

    /** Asserts that no running and reachable node was seen as DEAD. */
    public static void assertNoFalseDeaths(SimCluster cluster) {
        assertThat(cluster.detections().falseDeaths()).isEmpty();
    }

    /** Asserts that no node was ever seen as DEAD, whether reachable or not. */
    public static void assertNoDeaths(SimCluster cluster) {
        assertThat(cluster.detections().all()).noneMatch(d -> d.status() == MemberStatus.DEAD);
    }

    /** Asserts that only one member was ever seen as SUSPECT, DEAD or LEFT. */
    public static void assertNoOtherDetected(SimCluster cluster, int member) {
        assertThat(cluster.detections().all())
                .allMatch(d -> d.member().address().equals(cluster.node(member).address()));
    }
}
