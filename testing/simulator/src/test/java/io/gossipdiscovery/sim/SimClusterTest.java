package io.gossipdiscovery.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.network.Traffic;
import io.gossipdiscovery.sim.runtime.SimFailure;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimClusterTest {
    @Test
    void nothingHappensBeforeTheFirstStart() {
        SimCluster cluster = SimCluster.of(3).build();
        cluster.runFor(Duration.ofHours(1));
        assertThat(cluster.eventCount()).isZero();
        assertThat(cluster.now()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void aTimeoutNamesTheSeedAndTheDifferences() {
        SimCluster cluster = SimCluster.of(2).seed(4711).scenario("no network").build();
        cluster.network().isolate(0);
        cluster.startAll();
        assertThatThrownBy(() -> cluster.runUntil(cluster::converged, Duration.ofSeconds(3)))
                .isInstanceOf(SimFailure.class)
                .hasMessageContaining("-Dsim.seed=4711")
                .hasMessageContaining("scenario  no network")
                .hasMessageContaining("node 0 sees node 1 as unknown");
        assertThat(cluster.now()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void anExceptionNamesTheSeed() {
        SimCluster cluster = SimCluster.of(1).seed(4711).build();
        cluster.in(Duration.ofSeconds(1), () -> {
            throw new IllegalStateException("broken");
        });
        assertThatThrownBy(() -> cluster.runFor(Duration.ofSeconds(2)))
                .isInstanceOf(SimFailure.class)
                .hasMessageContaining("-Dsim.seed=4711")
                .hasRootCauseMessage("broken");
    }

    @Test
    void impossibleCommandsAreRejected() {
        SimCluster cluster = SimCluster.of(2).build();
        cluster.start(0);
        assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining("RUNNING");
        assertThatThrownBy(() -> cluster.crash(1)).hasMessageContaining("ABSENT");
        assertThatThrownBy(() -> cluster.resume(0)).hasMessageContaining("cannot resume");
    }

    @Test
    void aPausedNodeSendsNothingAndReadsItsPacketsLater() {
        SimCluster cluster = Scenario.formed(SimCluster.of(3).seed(5));
        cluster.pause(2);
        Traffic before = cluster.node(2).traffic();
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(cluster.node(2).traffic()).isEqualTo(before);
        cluster.setInstances(0, List.of(Scenario.instance("parcels-1")));
        cluster.runFor(Duration.ofMillis(500));
        cluster.resume(2);
        assertThat(Scenario.catalogIds(cluster.node(2))).contains("parcels-1");
    }

    @Test
    void aResumedNodeRunsItsTimersAgain() {
        SimCluster cluster = Scenario.formed(SimCluster.of(3).seed(5));
        cluster.pause(2);
        cluster.runFor(Duration.ofSeconds(2));
        cluster.resume(2);
        Traffic before = cluster.node(2).traffic();
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(cluster.node(2).traffic().since(before).udpPackets()).isGreaterThan(20);
    }

    @Test
    void detectionsSayWhetherTheyWereRight() {
        SimCluster cluster = Scenario.formed(SimCluster.of(6).seed(5));
        Detections detections = cluster.detections();
        cluster.pause(2);
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(detections.of(MemberStatus.DEAD, Detection.Kind.UNREACHABLE)).isEmpty();
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(detections.of(MemberStatus.DEAD, Detection.Kind.UNREACHABLE)).isNotEmpty();
        cluster.crash(3);
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(detections.of(MemberStatus.DEAD, Detection.Kind.CORRECT)).isNotEmpty();
        assertThat(detections.detectionTimes(3)).hasSize(4);
        assertThat(detections.falseDeaths()).isEmpty();
    }

    @Test
    void theTraceShowsPacketsAndMembers() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SimCluster cluster =
                SimCluster.of(3).traceTo(new PrintStream(bytes, true)).build();
        cluster.start(0);
        cluster.start(1);
        cluster.runFor(Duration.ofSeconds(1));
        String trace = bytes.toString(StandardCharsets.UTF_8);
        assertThat(trace).contains("starts", "recv", "Alive[about=10.0.0.2", "1 ALIVE i1 g1000 v2");
        assertThat(trace.lines()).allMatch(line -> line.length() <= 300);
    }

    @Test
    void trafficIsCounted() {
        SimCluster cluster = Scenario.formed(SimCluster.of(3).seed(5));
        Traffic before = cluster.node(0).traffic();
        cluster.runFor(Duration.ofSeconds(10));
        Traffic idle = cluster.node(0).traffic().since(before);
        assertThat(idle.udpPackets()).isBetween(10L, 60L);
        assertThat(idle.tcpPackets()).isZero();
        assertThat(idle.bytes()).isEqualTo(idle.udpBytes());
    }
}
