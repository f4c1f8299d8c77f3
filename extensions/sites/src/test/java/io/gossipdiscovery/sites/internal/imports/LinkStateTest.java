package io.gossipdiscovery.sites.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LinkStateTest {
    private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();

    /** Begins near an overflow, as System.nanoTime may. */
    private long now = Long.MAX_VALUE - 10 * TICK_NANOS;

    private final LinkState link = new LinkState("eu", "us", now);

    private void pass(long millis) {
        for (long left = millis; left > 0; left -= 100) {
            now += TICK_NANOS;
            link.tick(now);
        }
    }

    private void answer(long roundTripMillis, String problem) {
        link.answered(now, Duration.ofMillis(roundTripMillis), problem);
    }

    @Test
    void aSiteIsDisconnectedWithinThreeSecondsAndStaysSo() {
        answer(80, "");
        pass(2600);
        assertThat(link.state()).isEqualTo(State.LINKED);
        pass(100);
        assertThat(link.state()).isEqualTo(State.DISCONNECTED);
        assertThat(link.problem()).isEqualTo("us does not answer");
        pass(3_600_000);
        assertThat(link.state()).isEqualTo(State.DISCONNECTED);

        answer(80, "");
        assertThat(link.state()).isEqualTo(State.LINKED);
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void aPauseOfThisNodeIsNoSilenceOfTheSite() {
        answer(80, "");
        pass(1000);
        now += Duration.ofHours(1).toNanos();
        pass(1000);

        assertThat(link.state()).isEqualTo(State.LINKED);
    }

    @Test
    void failuresOfOneAddressAreNoProblemWhileAnotherAnswers() {
        answer(80, "");
        link.failed(now, PollFailure.REFUSED);
        pass(1000);

        assertThat(link.state()).isEqualTo(State.LINKED);
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void addressesThatFailInDifferentWaysGiveOneProblem() {
        link.failed(now, PollFailure.OTHER_KEY);
        for (int i = 0; i < 100; i++) {
            link.failed(now, i % 2 == 0 ? PollFailure.REFUSED : PollFailure.OTHER_KEY);
            pass(500);
            assertThat(link.problem()).startsWith("us uses another key");
        }
    }

    @Test
    void aProblemThatKeepsChangingIsAnnouncedRarely() {
        List<String> announced = new ArrayList<>();
        for (int i = 0; i < 6000; i++) {
            answer(80, "problem " + i);
            pass(100);
            announced.add(link.problem());
        }

        assertThat(announced.stream().distinct()).hasSizeBetween(10, 20);
    }

    @Test
    void theRoundTripChangesOnlyByMuchAndAtMostOnceAMinute() {
        List<Long> announced = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            answer(second == 0 ? 400 : (second < 20 ? 80 : 200) + second % 7, "");
            announced.add(link.roundTrip().toMillis() / 10 * 10);
            pass(1000);
        }

        assertThat(announced.stream().distinct()).containsExactly(400L, 80L, 200L);
        assertThat(announced.get(60)).isEqualTo(80);
    }
}
