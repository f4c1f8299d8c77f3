package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.member;
import static io.gossipdiscovery.internal.report.history.TestMembers.node;
import static io.gossipdiscovery.internal.report.history.TestMembers.reply;
import static io.gossipdiscovery.internal.report.history.TestMembers.unknown;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.internal.report.history.Explanation.Kind;
import io.gossipdiscovery.internal.report.history.Explanation.Probe;
import io.gossipdiscovery.internal.report.history.Explanation.Report;
import io.gossipdiscovery.internal.report.history.Explanation.Step;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.TcpAnswer;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberHistoryTest {
    private static final NodeId SELF = node(1, 10);
    private static final NodeId STOCK = node(2, 100);
    private static final NodeId CART = node(3, 100);
    private static final NodeId ORDERS = node(4, 100);

    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final History history = new History(SELF, () -> now, () -> 0, event -> {});

    @BeforeEach
    void join() {
        history.memberChanged(null, unknown(STOCK, MemberStatus.ALIVE));
    }

    @Test
    void aMemberWithoutProblemsHasNoSteps() {
        history.probeEnded(reply(STOCK, ReplyPath.UDP, 1, 1));
        assertThat(steps(STOCK)).isEmpty();
    }

    @Test
    void aDeathIsExplained() {
        history.memberChanged(null, member(SELF, "shop-1", MemberStatus.ALIVE));
        history.memberChanged(null, member(CART, "cart-2", MemberStatus.ALIVE));
        history.probeEnded(
                new ProbeResult(STOCK, null, 3, List.of(CART), List.of(ORDERS), TcpAnswer.ACCEPTED, 600_000_000));
        history.localHealthChanged(2);
        history.memberSuspected(new Rumor.Suspect(STOCK, 4, CART, FailureEvidence.FROZEN), 2, 2_000_000_000);
        Instant suspected = now;
        now = now.plusSeconds(2);
        history.memberDeclaredDead(new Rumor.Dead(STOCK, 4, SELF, 0, FailureEvidence.FROZEN, CART), true);
        assertThat(steps(STOCK))
                .containsExactly(
                        new Step(
                                suspected,
                                Kind.NO_REPLY,
                                "did not reply to 3 pings in 600 ms; accepted a TCP connection; no"
                                        + " reply to cart-2 either; no answer to this node from"
                                        + " 10.0.0.4:7946",
                                0,
                                false,
                                new Probe(
                                        600, 3, null, List.of("cart-2"), List.of("10.0.0.4:7946"), TcpAnswer.ACCEPTED),
                                null),
                        new Step(
                                suspected,
                                Kind.SUSPECTED,
                                "suspected by cart-2: it accepts connections, but does not reply",
                                2,
                                false,
                                null,
                                new Report(List.of("cart-2"), FailureEvidence.FROZEN, 2, now)),
                        new Step(
                                now,
                                Kind.DECLARED_DEAD,
                                "declared dead by this node and cart-2: it accepts connections, but"
                                        + " does not reply",
                                2,
                                false,
                                null,
                                new Report(List.of("shop-1", "cart-2"), FailureEvidence.FROZEN, 2, null)));
    }

    @Test
    void repliesAreRememberedWhileAMemberIsSuspect() {
        suspect(STOCK, 1);
        history.probeEnded(reply(STOCK, ReplyPath.HELPER, 2, 210));
        history.probeEnded(reply(STOCK, ReplyPath.UDP, 1, 1));
        history.memberChanged(unknown(STOCK, MemberStatus.SUSPECT), unknown(STOCK, MemberStatus.ALIVE));
        history.probeEnded(reply(STOCK, ReplyPath.UDP, 1, 1));
        assertThat(steps(STOCK))
                .extracting(Step::text)
                .containsExactly(
                        "suspected by 10.0.0.3:7946: no reply",
                        "replied through another member after 210 ms",
                        "refuted that it is SUSPECT");
    }

    @Test
    void aRestartMarksWhatHappenedToTheEarlierProcess() {
        suspect(STOCK, 1);
        history.memberChanged(unknown(STOCK, MemberStatus.SUSPECT), unknown(node(2, 101), MemberStatus.ALIVE));
        assertThat(steps(STOCK))
                .extracting(Step::kind, Step::earlier)
                .containsExactly(tuple(Kind.SUSPECTED, true), tuple(Kind.RESTARTED, false));
    }

    @Test
    void aLaterProcessAtAnAddressDoesNotInheritItsName() {
        Member stopped = member(STOCK, "stock-4", MemberStatus.LEFT);
        history.memberChanged(unknown(STOCK, MemberStatus.ALIVE), stopped);
        NodeId later = node(2, 200);
        history.memberChanged(stopped, unknown(later, MemberStatus.ALIVE));

        history.memberChanged(unknown(later, MemberStatus.ALIVE), unknown(later, MemberStatus.SUSPECT));
        history.memberChanged(unknown(later, MemberStatus.SUSPECT), unknown(later, MemberStatus.ALIVE));

        assertThat(history.entries())
                .filteredOn(it -> it.kind() == HistoryEntry.Kind.RECOVERED)
                .extracting(it -> it.member().name())
                .containsExactly("10.0.0.2:7946");
    }

    @Test
    void aDeathKeepsTheRefusalThatThisNodeHasSeen() {
        history.probeEnded(new ProbeResult(STOCK, null, 0, List.of(), List.of(), TcpAnswer.REFUSED, 300_000_000));
        suspect(STOCK, 1);
        assertThat(history.status(STOCK.address()).evidence()).isEqualTo(FailureEvidence.CONNECTION_REFUSED);

        history.memberDeclaredDead(new Rumor.Dead(STOCK, 1, SELF, 0, NO_REPLY, null), true);
        history.memberChanged(unknown(STOCK, MemberStatus.SUSPECT), member(STOCK, "stock-1", MemberStatus.DEAD));

        assertThat(history.terminatedInstances()).singleElement().matches(TerminatedInstance::hasCertainlyEnded);
        assertThat(steps(STOCK))
                .extracting(Step::text)
                .startsWith("did not reply to 1 ping in 300 ms; refused a TCP connection")
                .endsWith("declared dead by this node: connection refused");
    }

    @Test
    void aRefusalIsForgottenWhenTheMemberRefutesIt() {
        history.probeEnded(new ProbeResult(STOCK, null, 3, List.of(), List.of(), TcpAnswer.REFUSED, 300_000_000));
        suspect(STOCK, 1);
        history.memberChanged(unknown(STOCK, MemberStatus.SUSPECT), unknown(STOCK, MemberStatus.ALIVE));

        history.memberDeclaredDead(new Rumor.Dead(STOCK, 2, CART, 0, NO_REPLY, null), false);

        assertThat(history.status(STOCK.address()).evidence()).isEqualTo(NO_REPLY);
    }

    @Test
    void reportsAboutThisNodeAreRemembered() {
        history.suspicionRefuted(new Rumor.Suspect(SELF, 1, CART, NO_REPLY), 2);
        assertThat(steps(SELF))
                .extracting(Step::text)
                .containsExactly("suspected by 10.0.0.3:7946: no reply", "refuted that it is SUSPECT");
    }

    @Test
    void aForgottenMemberHasNoSteps() {
        suspect(STOCK, 1);
        history.memberChanged(unknown(STOCK, MemberStatus.DEAD), null);
        assertThat(steps(STOCK)).isEmpty();
    }

    @Test
    void theOldestStepsOfAMemberAreDropped() {
        for (int i = 1; i <= 2 * MemberHistory.MAX_STEPS; i++) {
            suspect(STOCK, i);
        }
        List<Step> steps = steps(STOCK);
        assertThat(steps).hasSize(MemberHistory.MAX_STEPS);
        assertThat(steps.get(0).report().reporters()).isEqualTo(25);
        assertThat(steps.get(23).report().reporters()).isEqualTo(48);
    }

    private List<Step> steps(NodeId member) {
        return history.explain(member.address()).steps();
    }

    private void suspect(NodeId member, int reporters) {
        history.memberSuspected(new Rumor.Suspect(member, 1, CART, NO_REPLY), reporters, 1_000_000);
    }
}
