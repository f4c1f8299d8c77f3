package io.gossipdiscovery.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.join.JoinGate.Facts;
import io.gossipdiscovery.internal.join.JoinGate.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinGateTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a healthy rollout, web joined silent, 30, 0,",
        "ready nodes that are not joined, web joined missesReady, 30, 86400, READY_NODES",
        "a wrong key, web first rejected, 30, 86400, REJECTED",
        "an address behind NAT, web joined unreachable, 30, 86400, UNREACHABLE",
        "the first seed whose peers refuse, web first, 30, 0,",
        "a seed beside silent ones, web first silent, 30, 29, SILENT_SEED",
        "a seed beside silent ones for too long, web first silent, 30, 30,",
        "a seed that has not asked the others yet, web joined first asking, 30, 40, SILENT_SEED",
        "a gateway whose seeds refuse, web, 30, 899, NO_SEED",
        "the same after 15 minutes, web, 30, 900,",
        "the restart of a seed that has long rejected it, web rejectedLately, 30, 3600, NO_SEED",
        "a registered program without a web server, serves silent, 30, 899, NO_SEED",
        "a longer timeout, web silent, 3600, 3599, NO_SEED",
        "the end of a longer timeout, web silent, 3600, 3600,",
        "a job in time, rejected, 30, 29, REJECTED",
        "a job after the timeout, rejected missesReady, 30, 30,",
        "a required join in time, web first required, 30, 29, SILENT_SEED",
        "a required join after the timeout, web required rejected, 30, 30, REQUIRED_JOIN_FAILED",
        "a required join that has succeeded, web required joined, 30, 30,",
        "a waived wait, web rejected unreachable asking, 0, 0,",
        "a waived wait beside ready nodes, web missesReady, 0, 86400, READY_NODES"
    })
    void decides(String name, String words, int timeout, int seconds, @Nullable Reason expected) {
        List<String> all = List.of(words.split(" ", -1));
        var gate =
                new JoinGate(Duration.ofSeconds(timeout), all.contains("required"), timeout == 0, all.contains("web"));
        var facts = new Facts(
                all.contains("joined"),
                all.contains("serves"),
                all.contains("missesReady"),
                all.contains("rejected"),
                all.contains("unreachable"),
                all.contains("asking"),
                all.contains("first"),
                all.contains("silent"),
                Duration.ofSeconds(all.contains("rejectedLately") ? 60 : seconds));

        assertThat(gate.reasonToWait(facts, Duration.ofSeconds(seconds)))
                .as(name)
                .isEqualTo(Optional.ofNullable(expected));
    }
}
