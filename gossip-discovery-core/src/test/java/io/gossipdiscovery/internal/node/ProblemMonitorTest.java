package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ProblemKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemMonitorTest {
    @ParameterizedTest
    @CsvSource({
        "CALLS_FAIL, stock, true, true",
        "LAST_RESORT, stock, true, true",
        "LAST_RESORT, stock, false, false",
        "UDP_BLOCKED, 10.0.0.1:7946, false, true",
        "UDP_BLOCKED, 10.0.0.2:7946, false, false",
        "BRIDGE_OPEN, 10.0.0.1:7946, false, true",
        "BRIDGE_OPEN, 10.0.0.2:7946, false, false"
    })
    void aNodeLogsTheProblemsThatConcernIt(ProblemKind kind, String subject, boolean affectsCalls, boolean isLogged) {
        Problem problem = new Problem(kind, subject, affectsCalls, "Summary.", "Detail.");

        assertThat(ProblemMonitor.isLogged(problem, Address.parse("10.0.0.1:7946")))
                .isEqualTo(isLogged);
    }
}
