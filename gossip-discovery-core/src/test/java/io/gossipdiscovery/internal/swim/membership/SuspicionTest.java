package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.CONNECTION_REFUSED;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.FROZEN;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspicionTest {
    private static final NodeConfig CONFIG = NodeConfig.lan().with(SUSPICION_MINIMUM, Duration.ofSeconds(2));
    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest(name = "{0} of {1} confirmations leave {2} of 2000 to 6000 ms")
    @DisplayName("Lifeguard IV-B: the timeout falls logarithmically with each confirmation")
    @CsvSource({
        "0, 3, 6000",
        "1, 3, 4000",
        "2, 3, 2830",
        "3, 3, 2000",
        "4, 3, 2000",
        "0, 1, 6000",
        "1, 1, 2000",
        "0, 0, 2000",
        "5, 0, 2000",
    })
    void eachConfirmationShortensTheTimeout(int confirmed, int expected, long millis) {
        assertThat(Suspicion.timeoutNanos(confirmed, expected, 2 * SECOND, 6 * SECOND) / 1_000_000)
                .isBetween(millis, millis + 1);
    }

    @Test
    void onlyNewReportersShortenTheTimeoutDownToTheMinimum() {
        Suspicion suspicion = new Suspicion(CONFIG, 30, report(1, NO_REPLY), 100);
        assertThat(suspicion.deadlineNanos()).isEqualTo(100 + 6 * SECOND);
        assertThat(suspicion.confirm(report(1, NO_REPLY))).isFalse();
        assertThat(suspicion.confirm(report(2, NO_REPLY))).isTrue();
        assertThat(suspicion.confirm(report(3, NO_REPLY))).isTrue();
        assertThat(suspicion.confirm(report(4, NO_REPLY))).isTrue();
        assertThat(suspicion.confirm(report(5, NO_REPLY))).isFalse();
        assertThat(suspicion.deadlineNanos()).isEqualTo(100 + 2 * SECOND);
    }

    @Test
    void theMinimumAppliesIfNobodyElseCanConfirm() {
        Suspicion suspicion = new Suspicion(CONFIG, 1, report(1, NO_REPLY), 0);
        assertThat(suspicion.deadlineNanos()).isEqualTo(2 * SECOND);
    }

    @Test
    void anUnhealthyReporterWaitsLonger() {
        Suspicion suspicion = new Suspicion(CONFIG, 30, report(1, NO_REPLY), 0);
        suspicion.stretch(3);
        assertThat(suspicion.deadlineNanos()).isEqualTo(18 * SECOND);
    }

    @Test
    void aFrozenProcessGetsTheLongTimeout() {
        Suspicion suspicion = new Suspicion(CONFIG, 30, report(1, NO_REPLY), 100);
        assertThat(suspicion.confirm(report(1, FROZEN))).as("new evidence").isTrue();
        assertThat(suspicion.confirm(report(1, FROZEN))).isFalse();
        assertThat(suspicion.evidence()).isEqualTo(FROZEN);
        suspicion.confirm(report(2, NO_REPLY));
        assertThat(suspicion.deadlineNanos()).isEqualTo(100 + 30 * SECOND);
    }

    @Test
    void refusedConnectionsOutrankAFrozenProcess() {
        Suspicion suspicion = new Suspicion(CONFIG, 30, report(1, FROZEN), 100);
        assertThat(suspicion.confirm(report(2, CONNECTION_REFUSED))).isTrue();
        assertThat(suspicion.confirm(report(2, CONNECTION_REFUSED))).isFalse();
        assertThat(suspicion.evidence()).isEqualTo(CONNECTION_REFUSED);
        assertThat(suspicion.rumor(nodeId(9), 1).reporter()).isEqualTo(nodeId(2));
        assertThat(suspicion.confirm(report(1, CONNECTION_REFUSED))).isTrue();
        assertThat(suspicion.refusedReporters()).containsExactly(nodeId(2), nodeId(1));
    }

    @Test
    void aDeadRumorIsTooEarlyWithinHalfOfTheMinimumTimeout() {
        Suspicion suspicion = new Suspicion(CONFIG, 30, report(1, NO_REPLY), 0);
        assertThat(suspicion.isTooEarlyForDead(SECOND - 1)).isTrue();
        assertThat(suspicion.isTooEarlyForDead(SECOND)).isFalse();
    }

    private static Rumor.Suspect report(int reporter, FailureEvidence evidence) {
        return new Rumor.Suspect(nodeId(9), 1, nodeId(reporter), evidence);
    }

    private static NodeId nodeId(int i) {
        return new NodeId(Address.v4(i, 1), 1);
    }
}
