package io.gossipdiscovery.bridge.internal.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ReadinessTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it has joined, false, false, true",
        "still joining, true, false, false",
        "no seed has answered, false, true, false"
    })
    void aBridgeThatMayLackInstancesWaitsFortySeconds(String name, boolean joins, boolean alone, boolean ready) {
        Readiness facts = new Readiness(joins, alone, false, false);
        assertThat(facts.isReady(Duration.ZERO)).isEqualTo(ready);
        assertThat(facts.isReady(Duration.ofMillis(39_999))).isEqualTo(ready);
        assertThat(facts.isReady(Duration.ofSeconds(40))).isTrue();
    }

    @Test
    void aBridgeNeverAnswersWhileItKnowsThatItLacksTheServicesOfAMember() {
        Readiness incomplete = new Readiness(false, false, true, false);

        assertThat(incomplete.isReady(Duration.ofDays(1))).isFalse();
    }

    @Test
    void aBridgeThatFindsNeitherItsSeedsNorAServiceNeverAnswersWithAnEmptyList() {
        Readiness cutOff = new Readiness(false, true, false, true);

        assertThat(cutOff.isReady(Duration.ofDays(1))).isFalse();
    }
}
