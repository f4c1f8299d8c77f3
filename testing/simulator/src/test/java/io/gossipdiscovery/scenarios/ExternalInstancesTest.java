package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What it costs if one node registers 2,000 instances. All of them have about 190 kB. */
@Tag("slow")
class ExternalInstancesTest {
    private static final int REGISTRAR = 3;

    private final List<ExternalInstance> external = new ArrayList<>(IntStream.range(0, 2000)
            .mapToObj(ExternalInstancesTest::external)
            .sorted(Comparator.comparing(ExternalInstance::key, ExternalInstance.ORDER))
            .toList());

    private SimCluster cluster;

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
    void aChangeOfANodesOwnInstanceDoesNotSendItsExternalOnes() {
        start(6);
        long before = bytes();

        cluster.setInstances(REGISTRAR, List.of(Scenario.instance("gateway-1")));

        cluster.runUntil(cluster::converged, Duration.ofMillis(200));
        assertThat(bytes() - before).isLessThan(5_000);
        assertThat(Scenario.catalogIds(cluster.node(0))).contains("gateway-1").hasSize(2006);
    }

    /** With these seeds, a sync finds the difference before the node has asked for the changes. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {6, 11, 15})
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
    }

    private void start(int nodes) {
        start(nodes, nodes);
    }

    private void start(int nodes, long seed) {
        cluster = Scenario.formed(nodes, seed, "2,000 external instances");
        cluster.setExternal(REGISTRAR, List.copyOf(external));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        cluster.runFor(Duration.ofSeconds(10));
    }

    /** Marks some of the instances as DOWN. */
    private void stop(int from, int to) {
        for (int i = from; i < to; i++) {
            Instance down = external.get(i).instance().withStatus(InstanceStatus.DOWN);
            external.set(i, new ExternalInstance(down, ExternalState.ELSEWHERE, 2, false));
        }
        cluster.setExternal(REGISTRAR, List.copyOf(external));
    }

    private long bytes() {
        return IntStream.range(0, cluster.size())
                .mapToLong(i -> cluster.node(i).traffic().bytes())
                .sum();
    }

    /** Returns an instance with much metadata. */
    private static ExternalInstance external(int i) {
        String service = "old-service-" + i % 100;
        String host = "10.9." + i / 250 + "." + (1 + i % 250);
        Instance instance = Instance.of(service, host + ":" + service + ":8080", host, 8080)
                .withMetadata(Map.of("management.port", "8080"));
        return new ExternalInstance(instance, ExternalState.ELSEWHERE, 1, false);
    }
}
