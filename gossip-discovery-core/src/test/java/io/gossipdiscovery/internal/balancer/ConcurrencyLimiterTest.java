package io.gossipdiscovery.internal.balancer;

import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConcurrencyLimiterTest {
    private final CalledInstances stock = new CalledInstances(1);

    @BeforeEach
    void learnTheUsualDuration() {

        respond(20_000, SUCCESS, 10);
    }

    @Test
    void anInstanceThatStaysSlowWithoutExtraCallsAcceptsThemAgain() {
        respondUntilThereIsNoRoom(30);
        respond(20, SUCCESS, 30);

        assertThat(respond(200, SUCCESS, 30)).containsOnly(true);
    }

    @Test
    void theBaselineFallsAgainAfterARecovery() {
        respond(200, SUCCESS, 30);
        respond(200, SUCCESS, 10);

        assertThat(respond(200, SUCCESS, 30)).contains(false);
    }

    @Test
    void slownessThatLeadsToATimeoutDoesNotBecomeTheBaseline() {
        respondUntilThereIsNoRoom(30);
        respond(1, Outcome.TIMEOUT, 100);

        assertThat(respond(200, SUCCESS, 30)).containsOnly(false);
    }

    @Test
    void timeoutsResetARaisedBaselineAndStopExtraCalls() {
        respond(200, SUCCESS, 30);
        respond(2, Outcome.TIMEOUT, 100);

        assertThat(respond(200, SUCCESS, 30)).containsOnly(false);
    }

    @Test
    void callsThatAreNeverReportedAreAnOverloadOnlyWhileTheOthersAreLate() {
        for (int i = 0; i < 20; i++) {
            stock.start(1);
            respond(20, SUCCESS, 10);
        }
        assertThat(respond(200, SUCCESS, 30)).endsWith(true);

        for (int i = 0; i < 20; i++) {
            stock.start(1);
            respond(3, SUCCESS, 30);
        }
        assertThat(respond(200, SUCCESS, 30)).containsOnly(false);
    }

    @ParameterizedTest
    @CsvSource({"CLIENT_ERROR, 20", "ERROR, 20", "TIMEOUT, 1000", "ABANDONED, 20"})
    void failuresUnrelatedToLoadDoNotStopExtraCalls(Outcome outcome, int millis) {
        assertThat(respond(20, outcome, millis)).containsOnly(true);
    }

    private void respondUntilThereIsNoRoom(int millis) {
        assertThat(IntStream.range(0, 200)
                        .anyMatch(i -> !respond(1, SUCCESS, millis).get(0)))
                .isTrue();
    }

    /** Makes calls, and returns for each whether the instance has room afterwards. */
    private List<Boolean> respond(int count, Outcome outcome, int millis) {
        List<Boolean> hasRoom = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Call<Integer> call = stock.start(1);
            stock.pass(Duration.ofMillis(millis));
            call.end(outcome, stock.now);
            hasRoom.add(call.record.limiter.acceptsRedirectedCall(stock.now));
        }
        return hasRoom;
    }
}
