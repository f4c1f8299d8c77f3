package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
import org.springframework.web.client.RestClient;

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
    void theLogAndThePageSayThatTheFileIsEmpty(CapturedOutput output) throws IOException {
        Path file = Files.writeString(folder.resolve("status"), "\n");
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                smallWithEndpoints(),
                "management.endpoints.web.exposure.include=gossip",
                "gossip.discovery.registration.status-file=" + file);
        RestClient page = RestClient.create("http://127.0.0.1:" + Applications.port(shop) + "/actuator/gossip");
        Callable<String> report = () -> page.get().retrieve().body(String.class);

        await().atMost(LIMIT).until(report, it -> it.contains("\"failingCheck\":\"Its status file is empty.\""));
        assertThat(output).containsOnlyOnce("is empty, so this instance is out of service");

        Files.writeString(file, "OUT_OF_SERVICE");
        await().atMost(LIMIT).until(report, it -> !it.contains("failingCheck"));
    }

    /** A pipe without a writer blocks its readers, as a stalled mount does. */
    @Test
    @Tag("release")
    @Tag("linux")
    @EnabledOnOs(OS.LINUX)
    void theLastStatusStaysWhileReadsHang(CapturedOutput output) throws Exception {
        Path file = Files.writeString(folder.resolve("status"), "UP");
        Path pipe = pipe();
        ConfigurableApplicationContext shop =
                applications.start("shop", small(), "gossip.discovery.registration.status-file=" + file);

        Files.move(Files.createLink(folder.resolve("link"), pipe), file, StandardCopyOption.ATOMIC_MOVE);
        try {
            // These reads together take longer than a hanging health check needs to take an instance out.
            await().atMost(LIMIT.multipliedBy(2))
                    .failFast(() -> assertThat(statuses(shop)).containsExactly(InstanceStatus.UP))
                    .until(() -> hangingReads() >= 8);
            assertThat(output).containsOnlyOnce("so the status UP applies. Reading it takes more than");

            Files.move(Files.writeString(folder.resolve("new"), "no"), file, StandardCopyOption.ATOMIC_MOVE);
            awaitStatus(shop, InstanceStatus.DRAINING);
            shop.close();
            assertThat(hangingReads()).isPositive();
        } finally {
            new RandomAccessFile(pipe.toFile(), "rw").close();
        }
    }

    /** Spring cannot shut down a context while it is starting. */
    @Test
    @Tag("release")
    @Tag("linux")
    @EnabledOnOs(OS.LINUX)
    void aFirstReadThatHangsEndsTheStart(CapturedOutput output) throws Exception {
        Path pipe = pipe();
        try {
            assertThatThrownBy(
                    () -> applications.start("shop", small(), "gossip.discovery.registration.status-file=" + pipe));
            assertThat(output).contains("registration.status-file is", "Check its file system");
        } finally {
            new RandomAccessFile(pipe.toFile(), "rw").close();
        }
    }

    private Path pipe() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }

    private static long hangingReads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(it -> it.getKey().getName().startsWith("gossip-status"))
                .filter(it -> Stream.of(it.getValue())
                        .anyMatch(frame -> frame.getClassName().endsWith(".TextFile")))
                .count();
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
