package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What it costs if one node has 255 instances. All of them have about 24 kB. */
@Tag("simulate")
class ManyInstancesTest {
    private static final int OWNER = 3;

    private final List<Instance> instances = new ArrayList<>(IntStream.range(0, Limits.INSTANCES - 1)
            .mapToObj(ManyInstancesTest::instance)
            .toList());

    private SimCluster cluster;

    /** The size of the largest packet since the start has ended. All instances would travel in one. */
    private int largestPacket;

    @Test
    void oneChangeCostsAHundredNodesLessThan100Kilobytes() {
        start(100);

        long before = bytes();
        stop(0, 1);
        Duration time = cluster.runUntil(cluster::converged, Duration.ofMillis(500));
        cluster.runFor(Duration.ofSeconds(3).minus(time));
        long withChange = bytes() - before;
        cluster.runFor(Duration.ofSeconds(3));
        long idle = bytes() - before - withChange;

        System.out.printf(
                "one change: %,d bytes in 3 s, of which %,d without a change. All know after %d ms%n",
                withChange, idle, time.toMillis());
        assertThat(withChange - idle).isLessThan(100_000);
    }

    @Test
    void changesThatExceedAPacketCostOnlyThemselves() {
        start(6);
        long before = bytes();

        stop(0, 50);

        cluster.runUntil(cluster::converged, Duration.ofMillis(200));
        assertThat(bytes() - before).isLessThan(5 * 10_000);
    }

    @Test
    void aFurtherInstanceDoesNotSendTheOthers() {
        start(6);
        long before = bytes();

        instances.add(Scenario.instance("parcels-1"));
        cluster.setInstances(OWNER, List.copyOf(instances));

        cluster.runUntil(cluster::converged, Duration.ofMillis(200));
        assertThat(bytes() - before).isLessThan(5_000);
        assertThat(Scenario.catalogIds(cluster.node(0))).contains("parcels-1").hasSize(Limits.INSTANCES + 5);
    }

    /** Sometimes, a sync finds the difference before the node has asked for the changes. */
    @RandomSeeds(200)
    void nodesThatMissChangesFetchOnlyThese(long seed) {
        start(6, seed);
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.3));
        cluster.pause(5);
        long before = bytes();

        for (int i = 0; i < 10; i++) {
            stop(i, i + 1);
            cluster.runFor(Duration.ofMillis(100));
        }
        cluster.resume(5);

        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        assertThat(bytes() - before).isLessThan(150_000);
        assertThat(largestPacket).isLessThan(10_000);
    }

    private void start(int nodes) {
        start(nodes, nodes);
    }

    private void start(int nodes, long seed) {
        cluster = Scenario.formed(SimCluster.of(nodes)
                .seed(seed)
                .scenario("many instances")
                .seeds(0, 1, 2)
                .traceListener(new TraceListener() {
                    @Override
                    public void packet(String what, int node, int peer, TransportKind transport, ByteBuffer content) {
                        largestPacket = Math.max(largestPacket, content.remaining());
                    }
                }));
        cluster.setInstances(OWNER, List.copyOf(instances));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(largestPacket).isGreaterThan(20_000);
        largestPacket = 0;
    }

    /** Marks some of the instances as DOWN. */
    private void stop(int from, int to) {
        for (int i = from; i < to; i++) {
            instances.set(i, instances.get(i).withStatus(InstanceStatus.DOWN));
        }
        cluster.setInstances(OWNER, List.copyOf(instances));
    }

    private long bytes() {
        return IntStream.range(0, cluster.size())
                .mapToLong(i -> cluster.node(i).traffic().bytes())
                .sum();
    }

    /** Returns an instance with a long id and some metadata. */
    private static Instance instance(int i) {
        String service = "old-service-" + i % 100;
        String host = "10.9." + i / 250 + "." + (1 + i % 250);
        return Instance.of(service, host + ":" + service + ":8080", host, 8080)
                .withMetadata(Map.of("management.port", "8080"));
    }
}
