package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.noReply;
import static io.gossipdiscovery.internal.report.history.TestMembers.node;
import static io.gossipdiscovery.internal.report.history.TestMembers.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.history.NodeActivity.Minute;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MinuteStatisticsTest {
    private static final NodeId PEER = node(2, 1);

    private long nanos = 77;
    private long bytes;
    private final MinuteStatistics minutes = new MinuteStatistics(() -> nanos, () -> bytes);

    @Test
    void eachMinuteHasItsOwnValues() {
        minutes.localHealthChanged(3);
        minutes.localHealthChanged(1);
        minutes.probeEnded(reply(PEER, ReplyPath.UDP, 1, 1));
        minutes.probeEnded(reply(PEER, ReplyPath.UDP, 1, 9));
        minutes.probeEnded(reply(PEER, ReplyPath.UDP, 1, 2));
        minutes.probeEnded(reply(PEER, ReplyPath.UDP, 2, 300));
        minutes.probeEnded(reply(PEER, ReplyPath.HELPER, 2, 300));
        minutes.probeEnded(noReply(PEER));
        bytes = 1000;
        pass(1);
        minutes.probeEnded(reply(PEER, ReplyPath.UDP, 1, 4));
        bytes = 1300;
        List<Minute> both = minutes.list();
        assertThat(both).extracting(Minute::localHealth).containsExactly(3, 1);
        assertThat(both).extracting(Minute::roundTripMicros).containsExactly(2000, 4000);
        assertThat(both).extracting(Minute::probes).containsExactly(6, 1);
        assertThat(both).extracting(Minute::retried).containsExactly(2, 0);
        assertThat(both).extracting(Minute::failed).containsExactly(1, 0);
        assertThat(both).extracting(Minute::bytes).containsExactly(1000L, 300L);
    }

    @Test
    void quietMinutesHaveValuesToo() {
        minutes.probeEnded(noReply(PEER));
        pass(3);
        assertThat(minutes.list()).extracting(Minute::failed).containsExactly(1, 0, 0, 0);
    }

    @Test
    void anHourIsRemembered() {
        for (int i = 0; i < 100; i++) {
            minutes.localHealthChanged(i);
            pass(1);
        }
        assertThat(minutes.list()).hasSize(60).extracting(Minute::localHealth).startsWith(41, 42);
        pass(1_000_000);
        assertThat(minutes.list()).hasSize(60).allMatch(minute -> minute.localHealth() == 99);
    }

    private void pass(int count) {
        nanos += TimeUnit.MINUTES.toNanos(count);
    }
}
