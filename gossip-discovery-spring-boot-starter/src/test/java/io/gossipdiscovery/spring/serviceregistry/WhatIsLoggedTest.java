package io.gossipdiscovery.spring.serviceregistry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;

/** Log lines about registration. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class WhatIsLoggedTest {
    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void anOrdinaryStartAndStopTakesFewLines(CapturedOutput output) {
        ConfigurableApplicationContext context =
                start("gossip.discovery.instance-id=shop-1", "logging.level.io.gossipdiscovery=info");
        int port = Applications.port(context);
        context.close();

        assertThat(output.getOut().lines().filter(line -> line.matches(".* (i\\.g\\.|io\\.gossip).*")))
                .hasSizeLessThanOrEqualTo(4)
                .noneMatch(line -> line.contains("WARN"))
                .anyMatch(line -> line.endsWith("Registered shop/shop-1 at http://127.0.0.1:" + port));
    }

    @Test
    void aDrainThatSpringWouldCutShortIsWarnedOf(CapturedOutput output) {
        start("gossip.discovery.shutdown.drain=3s", "spring.lifecycle.timeout-per-shutdown-phase=2s");

        assertThat(output)
                .containsOnlyOnce("gossip.discovery.shutdown.drain is 3000 ms, but"
                        + " spring.lifecycle.timeout-per-shutdown-phase limits draining to"
                        + " 2000 ms");
    }

    @Test
    void aRefreshWarnsOnlyOfPropertiesThatHaveChanged(@TempDir Path folder, CapturedOutput output) throws IOException {
        String secret = new EncryptorFactory().create("password").encrypt(EncryptionKey.generate());
        String key = "gossip.discovery.security.key={cipher}" + secret + "\n";
        Path file = Files.writeString(folder.resolve("application.properties"), key);
        ConfigurableApplicationContext shop = start(
                "encrypt.key=password",
                "spring.config.additional-location=" + file.toUri(),
                "gossip.discovery.instance-id=${random.uuid}");
        ContextRefresher refresher = shop.getBean(ContextRefresher.class);

        refresher.refresh();
        shop.publishEvent(
                new EnvironmentChangeEvent(Set.of("gossip.discovery.security.key", "gossip.discovery.instance-id")));
        assertThat(output).doesNotContain("take effect only");

        Files.writeString(file, key + "gossip.discovery.probe.interval=2s");
        refresher.refresh();
        assertThat(output).containsOnlyOnce("when the application starts again: [gossip.discovery.probe.interval]");
    }

    private ConfigurableApplicationContext start(String... properties) {
        return applications.start(
                "shop",
                Stream.concat(Stream.of(properties), Stream.of("logging.level.io.gossipdiscovery.spring=info"))
                        .toArray(String[]::new));
    }
}
