package io.gossipdiscovery.spring.internal.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.Settings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class LoopbackWarningTest {
    private static final String WARNING = "This node listens on 127.0.0.1 only";

    private final MockEnvironment kubernetes =
            new MockEnvironment().withProperty("spring.main.cloud-platform", "kubernetes");

    @BeforeEach
    void enableWarnings() {
        // Other tests may have changed the log level.
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(LoopbackWarning.class.getName(), LogLevel.WARN);
    }

    @Test
    void theDefaultPropertiesOnKubernetesLogAWarning(CapturedOutput output) {
        LoopbackWarning.check(Settings.of(), kubernetes);

        assertThat(output)
                .containsOnlyOnce(WARNING)
                .contains(
                        "gossip.discovery.bind.address=0.0.0.0",
                        "gossip.discovery.seeds",
                        "gossip.discovery.security.key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seeds=", "bind.address=127.0.0.1"})
    void explicitPropertiesLogNoWarning(String setting, CapturedOutput output) {
        String[] pair = setting.split("=", 2);
        kubernetes.setProperty("gossip.discovery." + pair[0], pair[1]);

        LoopbackWarning.check(Settings.of(setting), kubernetes);

        assertThat(output).doesNotContain(WARNING);
    }
}
