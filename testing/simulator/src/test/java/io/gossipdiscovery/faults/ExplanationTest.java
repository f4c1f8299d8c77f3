package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.history.Explanation;
import io.gossipdiscovery.internal.report.history.Explanation.Step;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.internal.report.history.HistoryEntry.Kind;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SwimProtocol;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A node explains to people what happened to another one. This must be what really happened. */
class ExplanationTest {
    private static final int MEMBER = 5;
    private static final String NAME = "prices-5";
    private static final Duration MOMENT = Duration.ofSeconds(10);

    private final Witness witness = new Witness();
    private Instant fault = Instant.EPOCH;

    @RandomSeeds(3)
    void aCrashedMachineDoesNotReply(long seed) {
        SimCluster cluster = start(seed);
        cluster.crash(MEMBER);
        runUntil(cluster, MemberStatus.DEAD);
        assertDied(FailureEvidence.NO_REPLY);
        assertThat(explain().steps())
                .extracting(Step::probe)
                .filteredOn(probe -> probe != null && !probe.helpers().isEmpty())
                .allSatisfy(probe -> assertThat(probe.helpers()).doesNotContain(NAME));
    }

    @RandomSeeds(3)
    void theMachineOfAKilledProcessRefusesConnections(long seed) {
        SimCluster cluster = start(seed);
        cluster.kill(MEMBER);
        runUntil(cluster, MemberStatus.DEAD);
        assertDied(FailureEvidence.CONNECTION_REFUSED);
    }

    @RandomSeeds(3)
    void aMemberWithoutNetworkDoesNotReply(long seed) {
        SimCluster cluster = start(seed);
        cluster.network().isolate(MEMBER);
        runUntil(cluster, MemberStatus.DEAD);
        assertDied(FailureEvidence.NO_REPLY);
        cluster.network().heal();
        runUntil(cluster, MemberStatus.ALIVE);
        assertThat(events()).last().returns(Kind.RETURNED, HistoryEntry::kind);
    }

    @RandomSeeds(3)
    void aPausedProcessIsFrozen(long seed) {
        SimCluster cluster = start(seed);
        cluster.pause(MEMBER);
        runUntil(cluster, MemberStatus.SUSPECT);
        cluster.runFor(MOMENT);
        assertThat(explain().status().evidence()).isEqualTo(FailureEvidence.FROZEN);
        assertThat(explain().status().since()).isAfter(fault);
        cluster.resume(MEMBER);
        runUntil(cluster, MemberStatus.ALIVE);
        assertThat(events())
                .singleElement()
                .returns(Kind.RECOVERED, HistoryEntry::kind)
                .returns(FailureEvidence.FROZEN, HistoryEntry::evidence);
    }

    @RandomSeeds(3)
    void aRestartIsNoDeath(long seed) {
        SimCluster cluster = start(seed);
        NodeId before = cluster.node(MEMBER).id();
        cluster.restart(MEMBER);
        cluster.runUntil(cluster::converged, MOMENT);
        assertThat(events()).singleElement().returns(Kind.RESTARTED, HistoryEntry::kind);
        assertThat(explain().steps())
                .last()
                .returns(Explanation.Kind.RESTARTED, Step::kind)
                .returns(false, Step::earlier);
        assertThat(cluster.node(MEMBER).id()).isNotEqualTo(before);
    }

    @RandomSeeds(3)
    void aMemberThatLeavesIsNotDead(long seed) {
        SimCluster cluster = start(seed);
        cluster.leave(MEMBER);
        runUntil(cluster, MemberStatus.LEFT);
        assertThat(events()).singleElement().returns(Kind.LEFT, HistoryEntry::kind);
        assertThat(explain().steps()).singleElement().returns(Explanation.Kind.LEFT, Step::kind);
    }

    @RandomSeeds(3)
    void aNodeWithoutNetworkSaysSoAndBlamesNobody(long seed) {
        SimCluster cluster = start(seed);
        cluster.network().isolate(0);
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(witness.history().activity().isolatedSince()).isBetween(fault, fault.plus(MOMENT));
        assertThat(events()).singleElement().returns(Kind.ISOLATED, HistoryEntry::kind);
        cluster.network().heal();
        cluster.runUntil(() -> witness.history().activity().isolatedSince() == null, Duration.ofSeconds(20));
        assertThat(events()).extracting(HistoryEntry::kind).contains(Kind.RECONNECTED);
    }

    @RandomSeeds(3)
    void allMembersAreKnownToAgree(long seed) {
        SimCluster cluster = start(seed);
        cluster.crash(MEMBER);
        runUntil(cluster, MemberStatus.DEAD);
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(explain().confirmations()).isEqualTo(cluster.size() - 2);
        assertThat(events()).extracting(HistoryEntry::kind).containsExactly(Kind.DIED);
    }

    private SimCluster start(long seed) {
        SimCluster cluster = Scenario.formed(SimCluster.of(12)
                .seed(seed)
                .scenario("explanation")
                .seeds(0, 1, 2)
                .protocol(witness));
        witness.cluster = cluster;
        fault = witness.now();
        return cluster;
    }

    private void runUntil(SimCluster cluster, MemberStatus status) {
        cluster.runUntil(
                () -> cluster.node(0).status(MEMBER).orElseThrow() == status,
                Scenario.detectionBound(NodeConfig.lan(), cluster.size()));
    }

    private void assertDied(FailureEvidence evidence) {
        assertThat(explain().status().since()).isAfter(fault);
        assertThat(explain().status().evidence()).isEqualTo(evidence);
        assertThat(explain().steps()).last().returns(Explanation.Kind.DECLARED_DEAD, Step::kind);
        assertThat(events())
                .singleElement()
                .returns(Kind.DIED, HistoryEntry::kind)
                .returns(evidence, HistoryEntry::evidence)
                .returns(
                        NAME,
                        event -> event.member() == null ? "" : event.member().name());
    }

    private Explanation explain() {
        return witness.history().explain(SimAddresses.of(MEMBER));
    }

    /** Returns what happened since the fault. Members may be suspect for a moment. */
    private List<HistoryEntry> events() {
        return witness.history().entries().stream()
                .filter(event -> event.at().isAfter(fault) && event.kind() != Kind.SUSPECTED)
                .toList();
    }

    /** Our protocol. Node 0 remembers what happens, as a real node does. */
    private static final class Witness implements SwimProtocol.Factory {
        private @Nullable SimCluster cluster;
        private @Nullable History history;

        @Override
        public SwimProtocol create(
                NodeId self, NodeConfig config, RandomGenerator random, Outbox outbox, MemberListener listener) {
            if (!self.address().equals(SimAddresses.of(0))) {
                return new SwimProtocol(self, config, random, outbox, listener);
            }
            history = new History(self, this::now, () -> 0, event -> {});
            return new SwimProtocol(self, config, random, outbox, history, listener);
        }

        private History history() {
            return Objects.requireNonNull(history);
        }

        private Instant now() {
            return cluster == null ? Instant.EPOCH : Instant.EPOCH.plus(cluster.now());
        }
    }
}
