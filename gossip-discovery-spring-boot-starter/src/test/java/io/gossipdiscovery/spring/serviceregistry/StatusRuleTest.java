package io.gossipdiscovery.spring.serviceregistry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

class StatusRuleTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # readiness, first check,  second check,   override,       stopping, status
            UP,        UP,             UP,             ,               false,    UP
            UP,        DRAINING,       UP,             ,               false,    DRAINING
            UP,        DRAINING,       DOWN,           ,               false,    DOWN
            DRAINING,  DOWN,           UP,             ,               false,    DOWN
            DOWN,      DRAINING,       UP,             ,               false,    DOWN
            UP,        STARTING,       UP,             ,               false,    STARTING
            DOWN,      DOWN,           OUT_OF_SERVICE, ,               false,    OUT_OF_SERVICE
            STARTING,  DOWN,           OUT_OF_SERVICE, ,               false,    STARTING
            UP,        UP,             UP,             OUT_OF_SERVICE, false,    OUT_OF_SERVICE
            DOWN,      UP,             UP,             UP,             false,    UP
            DRAINING,  UP,             UP,             UP,             false,    DRAINING
            UP,        UP,             UP,             ,               true,     DRAINING
            """)
    void theInputsAreCombined(
            InstanceStatus readiness,
            InstanceStatus first,
            InstanceStatus second,
            InstanceStatus override,
            boolean isStopping,
            InstanceStatus status) {
        assertThat(StatusRule.decide(readiness, List.of(first, second), override, isStopping))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @NullSource
    @EnumSource
    void aShutdownTurnsUpIntoDrainingAndChangesNothingElse(InstanceStatus override) {
        for (InstanceStatus readiness : InstanceStatus.values()) {
            for (InstanceStatus check : InstanceStatus.values()) {
                InstanceStatus before = StatusRule.decide(readiness, List.of(check), override, false);

                assertThat(StatusRule.decide(readiness, List.of(check), override, true))
                        .isEqualTo(before == InstanceStatus.UP ? InstanceStatus.DRAINING : before);
            }
        }
    }
}
