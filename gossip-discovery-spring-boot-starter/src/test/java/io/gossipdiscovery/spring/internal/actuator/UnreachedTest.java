package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that advertises a wrong address. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class UnreachedTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void healthAndLogSaySo(CapturedOutput output) {
        ConfigurableApplicationContext one = applications.start("one", small());
        ConfigurableApplicationContext two = applications.start(
                "two", small(), "gossip.discovery.advertise.address=127.0.0.3", "gossip.discovery.join.timeout=0s");

        await().atMost(LIMIT).until(() -> isUnreached(two));

        // A background thread writes the warning, so it may appear after the health detail.
        String warning = "Other nodes cannot reach this node at 127.0.0.3:";
        await().atMost(LIMIT).untilAsserted(() -> assertThat(output).containsOnlyOnce(warning));
        assertThat(isUnreached(one)).isFalse();
    }

    private static boolean isUnreached(ConfigurableApplicationContext context) {
        return Boolean.TRUE.equals(context.getBean(GossipHealthIndicator.class)
                .health()
                .getDetails()
                .get("unreached"));
    }
}
