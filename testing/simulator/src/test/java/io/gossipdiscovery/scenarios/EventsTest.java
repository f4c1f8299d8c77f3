package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes publish events. The simulator checks that no node gets one twice or in disorder. */
class EventsTest {
    private static final byte[] PAYLOAD = new byte[200];

    @ParameterizedTest
    @CsvSource({"10, 2", "50, 3", "100, 5"})
    void anEventReachesAllNodesInMilliseconds(int nodes, int limitMillis) {
        SimCluster cluster = Scenario.formed(nodes, 1, "one event");
        cluster.publish(0, "test", PAYLOAD);
        long steps = 0;
        while (!allHave(cluster, 1)) {
            cluster.runFor(Duration.ofNanos(100_000));
            steps++;
        }
        assertThat(steps).isLessThanOrEqualTo(limitMillis * 10L);
    }

    @RandomSeeds(3)
    void lostPacketsAreRepeated(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "events and packet loss");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.2));
        for (int i = 0; i < 100; i++) {
            cluster.publish(3, "test", PAYLOAD);
        }
        cluster.runUntil(() -> allHave(cluster, 100), Duration.ofSeconds(10));
    }

    @RandomSeeds(3)
    void afterAPartitionNodesGetWhatTheyMissed(long seed) {
        SimCluster cluster = Scenario.formed(8, seed, "events and a partition");
        cluster.network().isolate(6, 7);
        cluster.publish(3, "test", PAYLOAD);
        cluster.runFor(Duration.ofMinutes(2));
        cluster.publish(3, "test", PAYLOAD);
        cluster.network().heal();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.runUntil(() -> allHave(cluster, 2), Duration.ofSeconds(2));
    }

    @RandomSeeds(3)
    void aNodeLearnsThatAPublisherHasEndedWithEventsThatItMissed(long seed) {
        SimCluster cluster = Scenario.formed(8, seed, "a publisher ends");
        cluster.network().deafen(5);
        cluster.publish(3, "test", PAYLOAD);
        cluster.runFor(Duration.ofMillis(50));
        cluster.kill(3);
        cluster.network().heal();
        assertThat(cluster.silentGaps()).hasSize(1);
        cluster.runUntil(() -> cluster.silentGaps().isEmpty(), Duration.ofSeconds(10));
        assertThat(cluster.node(5).events().lostCount()).isEqualTo(1);
        assertThat(cluster.node(4).events().lostCount()).isZero();
    }

    @RandomSeeds(3)
    void aNodeThatStartsLaterGetsNothingOld(long seed) {
        SimCluster cluster =
                SimCluster.of(4).seed(seed).scenario("a late node").seeds(0, 1).build();
        IntStream.range(0, 3).forEach(cluster::start);
        cluster.runFor(Duration.ofSeconds(5));
        cluster.publish(0, "test", PAYLOAD);
        cluster.runFor(Duration.ofMillis(5));
        cluster.start(3);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        cluster.publish(0, "test", PAYLOAD);
        cluster.runFor(Duration.ofSeconds(5));
        SimNode late = cluster.node(3);
        assertThat(late.events().receivedCount()).isEqualTo(1);
        assertThat(late.events().lostCount()).isZero();
        assertThat(cluster.silentGaps()).isEmpty();
    }

    @RandomSeeds(3)
    void withoutNewEventsNothingIsSent(long seed) {
        PacketCounter counter = new PacketCounter();
        SimCluster cluster = Scenario.formed(SimCluster.of(20)
                .seed(seed)
                .scenario("cost of events")
                .seeds(0, 1, 2)
                .traceListener(counter));
        assertThat(counter.packets).isZero();
        cluster.publish(0, "test", PAYLOAD);
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(counter.packets).isEqualTo(2 * 19); // the event, and its confirmation
        cluster.runFor(Duration.ofMinutes(5));
        assertThat(counter.packets).isEqualTo(2 * 19);
    }

    private static boolean allHave(SimCluster cluster, int events) {
        return IntStream.range(0, cluster.size())
                        .filter(i -> cluster.node(i).events().receivedCount() < events)
                        .count()
                == 1; // the publisher
    }

    /** Counts packets between applications. */
    private static final class PacketCounter implements TraceListener {
        /** Position of the message in a packet, and the lowest kind of these messages. */
        private static final int MESSAGE_AT = 40;

        private static final int EVENTS = 17;
        private int packets;

        @Override
        public void packet(String what, int node, int peer, TransportKind transport, ByteBuffer content) {
            packets += what.equals("send") && content.get(MESSAGE_AT) >= EVENTS ? 1 : 0;
        }
    }

    /**
     * A cut-off node reports the end of a publisher that still runs. Its later events must arrive.
     */
    @RandomSeeds(10)
    void eventsArriveAfterAFalseReportThatThePublisherHasEnded(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "a false report");
        cluster.publish(0, "test", PAYLOAD);
        cluster.runUntil(() -> allHave(cluster, 1), Duration.ofSeconds(1));
        cluster.network().isolate(4, 5);
        cluster.runUntil(() -> cluster.converged(4, 5), Duration.ofMinutes(2));
        cluster.runFor(Duration.ofSeconds(5));
        cluster.network().heal();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));

        cluster.publish(0, "test", PAYLOAD);

        cluster.runUntil(() -> allHave(cluster, 2), Duration.ofSeconds(5));
    }
}
