package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Instances that are registered and ready, but get no calls until they are promoted. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class OutOfServiceTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Applications applications = new Applications();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.registration.initial-status=out-of-service",
                "eureka.instance.initial-status=OUT_OF_SERVICE"
            })
    void settingTheStatusToUpAppliesToAllServicesOfTheApplication(String setting) {
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                small(),
                setting,
                "gossip.discovery.services[0].name=shop-grpc",
                "gossip.discovery.services[0].port=9090");

        assertThat(shop.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(statuses(shop)).hasSize(2).containsOnly(InstanceStatus.OUT_OF_SERVICE);

        promote(shop);

        assertThat(statuses(shop)).hasSize(2).containsOnly(InstanceStatus.UP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "none"})
    void anOverrideAppliesToAllServicesOfTheApplication(String webApplicationType) {
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                small(),
                "spring.main.web-application-type=" + webApplicationType,
                "gossip.discovery.services[0].name=shop-grpc",
                "gossip.discovery.services[0].port=9090");

        shop.getBean(GossipServiceRegistry.class).setStatus(shop.getBean(GossipRegistration.class), "OUT_OF_SERVICE");
        assertThat(statuses(shop)).containsOnly(InstanceStatus.OUT_OF_SERVICE);

        promote(shop);
        assertThat(statuses(shop)).containsOnly(InstanceStatus.UP);
    }

    @Test
    void theStatusFollowsTheStatusFile(CapturedOutput output) throws IOException {
        Path file = Files.writeString(folder.resolve("status"), "");
        ConfigurableApplicationContext shop =
                applications.start("shop", small(), "gossip.discovery.registration.status-file=" + file);
        promote(shop);
        assertThat(statuses(shop)).containsExactly(InstanceStatus.OUT_OF_SERVICE);

        Files.writeString(file, "up\n");
        awaitStatus(shop, InstanceStatus.UP);

        Files.delete(file);
        await().atMost(LIMIT).until(() -> output.getAll().contains("so the status UP applies"));
        assertThat(statuses(shop)).containsExactly(InstanceStatus.UP);

        Files.writeString(file, "DOWN");
        awaitStatus(shop, InstanceStatus.DRAINING);
    }

    @Test
    void aStatusFileFromWindowsMeansWhatItSaysOrNamesTheFix(CapturedOutput output) throws IOException {
        Path file = Files.writeString(folder.resolve("status"), "\uFEFFUP\r\n");
        ConfigurableApplicationContext shop =
                applications.start("shop", small(), "gossip.discovery.registration.status-file=" + file);
        assertThat(statuses(shop)).containsExactly(InstanceStatus.UP);

        Files.writeString(file, "\uFEFFDOWN\r\n", StandardCharsets.UTF_16LE);

        awaitStatus(shop, InstanceStatus.DRAINING);
        await().atMost(LIMIT).until(() -> output.getAll().contains("it is not UTF-8. Save it as UTF-8"));
    }

    @Test
    void outOfServiceStaysVisibleWhileTheApplicationRefusesTraffic() throws IOException {
        Path file = Files.writeString(folder.resolve("status"), "");
        ConfigurableApplicationContext shop =
                applications.start("shop", small(), "gossip.discovery.registration.status-file=" + file);

        AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
        // A restart of the registration ends the grace period at once.
        GossipAutoServiceRegistration registration = shop.getBean(GossipAutoServiceRegistration.class);
        registration.stop();
        registration.start();

        assertThat(statuses(shop)).containsExactly(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void aMissingFileStopsTheStart(CapturedOutput output) {
        Path file = folder.resolve("status");

        assertThatThrownBy(
                () -> applications.start("shop", small(), "gossip.discovery.registration.status-file=" + file));
        assertThat(output)
                .contains("registration.status-file is", "NoSuchFile", "Write UP into the file")
                .doesNotContain("its name..");
    }

    private static void promote(ConfigurableApplicationContext context) {
        context.getBean(GossipServiceRegistry.class).setStatus(context.getBean(GossipRegistration.class), "UP");
    }

    private static void awaitStatus(ConfigurableApplicationContext context, InstanceStatus status) {
        await().atMost(LIMIT).until(() -> statuses(context), List.of(status)::equals);
    }

    private static List<InstanceStatus> statuses(ConfigurableApplicationContext context) {
        GossipDiscovery node = context.getBean(GossipNode.class).discovery();
        return node.registered().stream().map(Instance::status).toList();
    }
}
