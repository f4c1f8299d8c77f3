package io.gossipdiscovery.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts twelve nodes for each test and checks which of them were declared dead. */
final class TestCluster implements BeforeEachCallback, AfterEachCallback {
    static final int NODES = 12;

    /** The node that gets the fault. It has a JVM of its own. */
    static final int FAULTY = NODES;

    private RealCluster cluster;
    private int mark;

    @Override
    public void beforeEach(ExtensionContext context) {
        cluster = RealCluster.start(NODES);
        mark = cluster.log().mark();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (cluster != null) {
            cluster.close();
        }
    }

    RealCluster nodes() {
        return cluster;
    }

    Faults faults() {
        return cluster.faults();
    }

    long generationOfFaultyNode() {
        return cluster.log().generation(FAULTY);
    }

    /**
     * Waits while network faults are active: for the given time, and then until each of them has
     * matched packets. Nodes use TCP at random times, so a rule for TCP may match only later.
     */
    void pauseWithFaults(Duration time) {
        RealCluster.pause(time);
        RealCluster.await(
                "each fault has matched packets", () -> faults().lowestCounter() > 0, faults()::lowestCounter);
    }

    /** Removes all network faults and waits until all nodes know each other again. */
    void clearFaults() {
        faults().clear();
        cluster.awaitAllAlive();
    }

    void assertNobodyDeclaredDead() {
        assertThat(deaths()).isEmpty();
    }

    /** Ignores what the faulty node declared: from its view, all others were unreachable. */
    void assertOnlyFaultyNodeDeclaredDead() {
        assertThat(deaths())
                .filteredOn(event -> event.node() != FAULTY)
                .extracting(Event::member)
                .containsOnly(FAULTY);
    }

    void assertNoNodeDeclaredAMemberDeadTwice() {
        assertThat(deaths())
                .extracting(event -> "node " + event.node() + " about " + event.member())
                .doesNotHaveDuplicates();
    }

    private List<Event> deaths() {
        return cluster.log().deathsSince(mark);
    }
}
