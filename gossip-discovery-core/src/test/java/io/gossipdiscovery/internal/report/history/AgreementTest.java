package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.member;
import static io.gossipdiscovery.internal.report.history.TestMembers.node;
import static io.gossipdiscovery.internal.report.history.TestMembers.unknown;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.history.Explanation.Agreement;
import io.gossipdiscovery.internal.report.history.HistoryEntry.Kind;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Finds out which members have the same view of the cluster. */
class AgreementTest {
    private static final NodeId CART = node(2, 1);
    private static final NodeId STOCK = node(3, 1);
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private Instant now = START.minusSeconds(2);
    private final History history = new History(node(1, 1), () -> now, () -> 0, event -> {});

    @BeforeEach
    void join() {
        history.memberChanged(null, unknown(CART, MemberStatus.ALIVE));
        history.memberChanged(null, unknown(STOCK, MemberStatus.ALIVE));
        now = START;
    }

    @Test
    void theFirstAgreementIsAChange() {
        long before = history.changes();
        history.viewsCompared(CART, true);
        assertThat(history.changes()).isEqualTo(before + 1);
        history.viewsCompared(CART, true);
        assertThat(history.changes()).isEqualTo(before + 1);
    }

    @Test
    void aSingleDifferenceSaysNothing() {
        history.viewsCompared(CART, true);
        pass(Duration.ofMinutes(5));
        history.viewsCompared(CART, false);
        assertThat(agreement(CART).isSame()).isTrue();
    }

    @Test
    void aMemberDisagreesIfItsViewDiffersForTenSeconds() {
        history.viewsCompared(CART, false);
        pass(Duration.ofSeconds(10));
        history.viewsCompared(CART, false);
        assertThat(agreement(CART)).isEqualTo(new Agreement(false, null, START));
        pass(Duration.ofSeconds(20));
        history.viewsCompared(CART, true);
        assertThat(agreement(CART)).isEqualTo(new Agreement(true, now, null));
        Member cart = unknown(CART, MemberStatus.ALIVE);
        assertThat(history.entries())
                .endsWith(
                        new HistoryEntry(START, Kind.DISAGREED, cart),
                        new HistoryEntry(now, Kind.AGREED, cart).withStart(START));
    }

    @Test
    void differencesDoNotCountWhileThisNodeHasNews() {
        for (int i = 0; i < 20; i++) {
            history.memberChanged(null, member(STOCK, "stock-" + i, MemberStatus.ALIVE));
            pass(Duration.ofSeconds(1));
            history.viewsCompared(CART, false);
        }
        assertThat(agreement(CART)).isEqualTo(Agreement.UNKNOWN);
    }

    @Test
    void onlyLiveMembersAgree() {
        history.viewsCompared(STOCK, true);
        history.memberChanged(unknown(STOCK, MemberStatus.SUSPECT), unknown(STOCK, MemberStatus.DEAD));
        assertThat(agreement(STOCK)).isEqualTo(Agreement.UNKNOWN);
    }

    @Test
    void membersWithTheSameViewConfirmTheLastStep() {
        history.memberSuspected(new Rumor.Suspect(STOCK, 1, CART, NO_REPLY), 1, 0);
        history.viewsCompared(CART, true);
        assertThat(confirmations(STOCK)).isZero();
        pass(Duration.ofSeconds(1));
        history.viewsCompared(CART, true);
        assertThat(confirmations(STOCK)).isEqualTo(1);
    }

    private Agreement agreement(NodeId member) {
        return history.agreement(member.address());
    }

    private int confirmations(NodeId member) {
        return history.explain(member.address()).confirmations();
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }
}
