package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.member;
import static io.gossipdiscovery.internal.report.history.TestMembers.noReply;
import static io.gossipdiscovery.internal.report.history.TestMembers.node;
import static io.gossipdiscovery.internal.report.history.TestMembers.reply;
import static io.gossipdiscovery.internal.report.history.TestMembers.unknown;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.internal.report.history.Explanation.Status;
import io.gossipdiscovery.internal.report.history.HistoryEntry.Kind;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Events, and since when each member has its status. */
class HistoryTest {
    private static final NodeId SELF = node(1, 100);
    private static final NodeId OLDER = node(2, 90);
    private static final NodeId STOCK = node(3, 200);
    private static final Instance.Key INSTANCE = new Instance.Key("stock", "stock-7");
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private Instant now = START;
    private final History history = new History(SELF, () -> now, () -> 0, event -> {});

    @Test
    void aPublishedEventIsRecordedOnceInTenMinutes() {
        change(null, stock(MemberStatus.ALIVE));
        for (int minute = 0; minute < 11; minute++) {
            now = START.plusSeconds(60 * minute);
            history.eventReceived(new UserEvent(STOCK, minute + 1, "prices", new byte[] {1}));
        }
        history.eventReceived(new UserEvent(STOCK, 12, "prices", new byte[] {1}));
        assertThat(history.entries())
                .filteredOn(event -> event.kind() == Kind.PUBLISHED)
                .extracting(HistoryEntry::detail)
                .containsExactly("prices");
        now = now.plusSeconds(60);
        history.eventReceived(new UserEvent(STOCK, 13, "prices", new byte[] {1}));
        assertThat(kinds()).endsWith(Kind.PUBLISHED, Kind.PUBLISHED);
    }

    @Test
    void aMemberJoinsWhenItsServicesAreKnown() {
        change(null, unknown(STOCK, MemberStatus.ALIVE));
        assertThat(kinds()).containsExactly(Kind.STARTED);
        now = START.plusSeconds(1);
        change(unknown(STOCK, MemberStatus.ALIVE), stock(MemberStatus.ALIVE));
        assertThat(history.entries()).last().isEqualTo(new HistoryEntry(now, Kind.JOINED, stock(MemberStatus.ALIVE)));
        assertThat(status(STOCK).since()).isEqualTo(START);
        assertThat(status(STOCK).instances()).isEqualTo(Map.of(INSTANCE, now));
    }

    @Test
    void membersThatWereThereFirstAreNoEvent() {
        change(null, member(OLDER, "cart-1", MemberStatus.ALIVE));
        assertThat(kinds()).containsExactly(Kind.STARTED);
        assertThat(status(OLDER)).isEqualTo(Status.NONE);
    }

    @Test
    void aDeathHasItsEvidenceAndTheTimeThatOthersReport() {
        change(null, stock(MemberStatus.ALIVE));
        now = START.plusSeconds(10);
        history.memberSuspected(new Rumor.Suspect(STOCK, 1, OLDER, FailureEvidence.FROZEN), 1, 5_000_000_000L);
        change(stock(MemberStatus.ALIVE), stock(MemberStatus.SUSPECT));
        history.memberSuspected(new Rumor.Suspect(STOCK, 1, SELF, NO_REPLY), 2, 4_000_000_000L);
        assertThat(status(STOCK))
                .isEqualTo(new Status(now, FailureEvidence.FROZEN, 2, now.plusSeconds(4), Map.of(INSTANCE, START)));
        now = START.plusSeconds(20);
        history.memberDeclaredDead(new Rumor.Dead(STOCK, 1, OLDER, 6, FailureEvidence.FROZEN, null), false);
        change(stock(MemberStatus.SUSPECT), stock(MemberStatus.DEAD));
        assertThat(status(STOCK).since()).isEqualTo(START.plusSeconds(14));
        assertThat(history.entries()).extracting(HistoryEntry::kind).contains(Kind.SUSPECTED);
        assertThat(history.entries().get(3))
                .isEqualTo(new HistoryEntry(
                        START.plusSeconds(14),
                        Kind.DIED,
                        stock(MemberStatus.DEAD),
                        FailureEvidence.FROZEN,
                        null,
                        "declared dead by 10.0.0.2:7946: it accepts connections, but does" + " not reply",
                        null));
    }

    @Test
    void aDeathWithAnImpossibleAgeCountsAsOld() {
        change(null, stock(MemberStatus.ALIVE));
        history.memberDeclaredDead(new Rumor.Dead(STOCK, 1, OLDER, Long.MAX_VALUE, NO_REPLY, null), false);
        change(stock(MemberStatus.ALIVE), stock(MemberStatus.DEAD));
        assertThat(status(STOCK).since()).isEqualTo(START.minus(Duration.ofDays(7)));
    }

    @Test
    void recoveriesAndReturnsHaveADuration() {
        change(null, stock(MemberStatus.ALIVE));
        history.memberSuspected(new Rumor.Suspect(STOCK, 1, OLDER, NO_REPLY), 1, 5_000_000_000L);
        change(stock(MemberStatus.ALIVE), stock(MemberStatus.SUSPECT));
        now = START.plusMillis(1100);
        change(stock(MemberStatus.SUSPECT), stock(MemberStatus.ALIVE));
        assertThat(status(STOCK).evidence()).isNull();
        assertThat(history.entries())
                .last()
                .returns(Kind.RECOVERED, HistoryEntry::kind)
                .returns(FailureEvidence.NO_REPLY, HistoryEntry::evidence)
                .returns(Duration.ofMillis(1100), HistoryEntry::duration);
        history.memberDeclaredDead(new Rumor.Dead(STOCK, 1, OLDER, 0, NO_REPLY, null), false);
        change(stock(MemberStatus.ALIVE), stock(MemberStatus.DEAD));
        now = now.plusSeconds(60);
        change(stock(MemberStatus.DEAD), stock(MemberStatus.ALIVE));
        assertThat(history.entries())
                .last()
                .returns(Kind.RETURNED, HistoryEntry::kind)
                .returns(Duration.ofMinutes(1), HistoryEntry::duration);
    }

    @Test
    void aSuspicionThatIsRefutedAtOnceIsNoEvent() {
        Member suspect = new Member(
                STOCK, MemberStatus.SUSPECT, 1, stock(MemberStatus.ALIVE).metadata(), false, false);
        change(null, stock(MemberStatus.ALIVE));
        change(stock(MemberStatus.ALIVE), suspect);
        change(suspect, stock(MemberStatus.ALIVE));
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.JOINED);
    }

    @Test
    void aRestartHasTheFormerVersion() {
        NodeId later = node(3, 300);
        Member before = stock("1.0", InstanceStatus.UP);
        Member after = member(later, "stock-8", MemberStatus.ALIVE, "2.0", InstanceStatus.UP);
        change(null, before);
        change(before, unknown(later, MemberStatus.ALIVE));
        change(unknown(later, MemberStatus.ALIVE), after);
        assertThat(history.entries()).last().isEqualTo(new HistoryEntry(now, Kind.RESTARTED, after).withDetail("1.0"));
    }

    @Test
    void anotherInstanceAtTheGossipAddressOfAMemberIsNoRestart() {
        Instance other = Instance.of("stock", "stock-8", "10.0.0.7", 8081);
        Member after = unknown(node(3, 300), MemberStatus.ALIVE)
                .withMetadata(NodeMetadata.first(Map.of()).next(List.of(other)));
        change(null, stock(MemberStatus.ALIVE));
        change(stock(MemberStatus.ALIVE), after);
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.JOINED, Kind.JOINED);
    }

    @Test
    void anotherServiceAtTheAddressOfAMemberIsNoRestart() {
        Member after = member(node(3, 300), "cart-1", MemberStatus.ALIVE);
        change(null, stock(MemberStatus.LEFT));
        change(stock(MemberStatus.LEFT), after);
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.JOINED);
    }

    @Test
    void aMemberThatLeftKeepsItsName() {
        Member withoutServices = unknown(STOCK, MemberStatus.ALIVE);
        change(null, stock(MemberStatus.ALIVE));
        change(stock(MemberStatus.ALIVE), withoutServices);
        change(withoutServices, unknown(STOCK, MemberStatus.LEFT));
        assertThat(history.entries()).last().returns(Kind.LEFT, HistoryEntry::kind);
        assertThat(history.entries().get(2).member().name()).isEqualTo("stock-7");
    }

    @Test
    void onlyOutagesOfAnInstanceAreEvents() {
        List<InstanceStatus> statuses =
                List.of(InstanceStatus.UP, InstanceStatus.DOWN, InstanceStatus.UP, InstanceStatus.DRAINING);
        Member last = stock("", InstanceStatus.STARTING);
        change(null, last);
        for (InstanceStatus status : statuses) {
            now = now.plusSeconds(1);
            change(last, stock("", status));
            last = stock("", status);
        }
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.JOINED, Kind.STATUS, Kind.STATUS);
        assertThat(status(STOCK).instances()).isEqualTo(Map.of(INSTANCE, now));
    }

    @Test
    void whatANodeLearnsAgainAfterALongPauseIsNoEvent() {
        change(null, stock(MemberStatus.ALIVE));
        history.processPaused(90_000_000_000L);
        history.rejoinChanged(true);
        change(stock(MemberStatus.ALIVE), null);
        change(null, stock(MemberStatus.ALIVE));
        history.rejoinChanged(false);
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.JOINED, Kind.PAUSED);
        assertThat(history.entries()).last().returns(Duration.ofSeconds(90), HistoryEntry::duration);
    }

    @Test
    void aNodeIsIsolatedUntilAnotherOneReplies() {
        history.isolationChanged(true);
        history.probeEnded(noReply(STOCK));
        now = START.plusSeconds(300);
        history.isolationChanged(false); // after the time limit
        assertThat(history.activity().isolatedSince()).isEqualTo(START);
        now = START.plusSeconds(400);
        history.probeEnded(reply(STOCK, ReplyPath.UDP, 1, 1));
        assertThat(history.activity().isolatedSince()).isNull();
        assertThat(history.activity().lastReply()).isEqualTo(now);
        assertThat(history.entries())
                .extracting(HistoryEntry::kind, HistoryEntry::duration)
                .endsWith(tuple(Kind.ISOLATED, null), tuple(Kind.RECONNECTED, Duration.ofSeconds(400)));
    }

    @Test
    void ofItselfANodeTellsOnlyOutages() {
        Member self = member(SELF, "shop-1", MemberStatus.ALIVE);
        Member renamed = member(node(1, 300), "shop-1", MemberStatus.ALIVE);
        Member down = member(renamed.id(), "shop-1", MemberStatus.ALIVE, "", InstanceStatus.DOWN);
        change(null, self);
        history.generationChanged(SELF, renamed.id());
        change(self, renamed);
        change(renamed, down);
        change(down, member(renamed.id(), "shop-1", MemberStatus.LEFT, "", InstanceStatus.DOWN));
        assertThat(kinds()).containsExactly(Kind.STARTED, Kind.STATUS);
    }

    @Test
    void eventsAreForgottenAfterAnHour() {
        change(null, stock(MemberStatus.ALIVE));
        now = START.plusSeconds(3601);
        change(stock(MemberStatus.ALIVE), stock(MemberStatus.LEFT));
        assertThat(kinds()).containsExactly(Kind.LEFT);
    }

    @Test
    void aForgottenMemberHasNoStatus() {
        change(null, stock(MemberStatus.ALIVE));
        change(stock(MemberStatus.LEFT), null);
        assertThat(status(STOCK)).isEqualTo(Status.NONE);
    }

    private void change(@Nullable Member before, @Nullable Member after) {
        history.memberChanged(before, after);
    }

    private List<Kind> kinds() {
        return history.entries().stream().map(HistoryEntry::kind).toList();
    }

    private Status status(NodeId id) {
        Explanation explanation = history.explain(id.address());
        return explanation.status();
    }

    private static Member stock(MemberStatus status) {
        return member(STOCK, "stock-7", status);
    }

    private static Member stock(String version, InstanceStatus status) {
        return member(STOCK, "stock-7", MemberStatus.ALIVE, version, status);
    }
}
