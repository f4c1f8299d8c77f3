package io.gossipdiscovery.spring.internal.node;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.applications.CommandLine;
import io.gossipdiscovery.applications.SmallApplication;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications that wait for other nodes at startup. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class StartupJoinTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String KEY = "A".repeat(43) + "=";
    private static final String OTHER_KEY = "B".repeat(42) + "A=";

    @AutoClose
    private ServerSocket silent;

    @AutoClose
    private Node stockNode;

    private Class<?> configuration = SmallApplication.class;
    private WebApplicationType type = WebApplicationType.SERVLET;
    private final String cluster = "test-" + UUID.randomUUID();

    private final Applications applications = new Applications();
    private final AtomicReference<List<Address>> seeds = new AtomicReference<>(List.of());
    private final CompletableFuture<ConfigurableApplicationContext> started = new CompletableFuture<>();
    private final CompletableFuture<List<ServiceInstance>> seenByRunner = new CompletableFuture<>();

    @AfterEach
    void close() {
        started.thenAccept(ConfigurableApplicationContext::close);
        applications.close();
    }

    @Test
    void readinessAndRunnersWaitForOtherNodesAndTheirServices() throws Exception {
        configuration = Applications.WebApplication.class;
        Address stock = startStock();
        CompletableFuture<ConfigurableApplicationContext> run = run("join.timeout=10m", silentSeed());
        ConfigurableApplicationContext shop = started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        ApplicationAvailability availability = shop.getBean(ApplicationAvailability.class);
        await().atMost(LIMIT).until(() -> availability.getLivenessState() == LivenessState.CORRECT);

        assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
        assertThat(Applications.port(shop)).isPositive();
        assertThat(run).isNotDone();
        assertThat(seenByRunner).isNotDone();

        seeds.set(List.of(stock));

        assertThat(seenByRunner.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).hasSize(1);
        run.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
    }

    @Test
    void theApplicationContinuesWithoutPeersAfterTheTimeout(CapturedOutput output) throws Exception {
        ConfigurableApplicationContext shop = run("join.timeout=50ms", "join.start-alone=true", silentSeed())
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS);

        assertThat(shop.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(output)
                .containsOnlyOnce("callers cannot find it. It keeps trying")
                .contains("gossip.discovery.join.required");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seeds=127.0.0.1:1", "seeds=file:missing.txt"})
    void anApplicationThatIsNoSeedIsNotReadyBeforeItHasJoined(
            String setting, CapturedOutput output, @TempDir Path folder) throws Exception {
        Path file = folder.resolve("missing.txt");
        seeds.set(List.of(Address.parse("127.0.0.1:1")));
        CompletableFuture<ConfigurableApplicationContext> run =
                run("join.timeout=50ms", setting.replace("missing.txt", file.toString()));

        await().atMost(LIMIT).until(() -> output.getAll().contains("it is no seed itself"));
        assertThat(output).contains("join.start-alone");
        assertThat(run).isNotDone();

        seeds.set(List.of(startStock()));
        assertThat(seenByRunner.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode=client", "registration.enabled=false"})
    void aGatewayIsNotHealthyBeforeASeedHasAnswered(String setting, CapturedOutput output) throws Exception {
        CompletableFuture<ConfigurableApplicationContext> run = run(setting, "join.timeout=50ms", "seeds=127.0.0.1:1");
        HealthIndicator gossip = started.get(LIMIT.toSeconds(), TimeUnit.SECONDS)
                .getBean("gossipHealthIndicator", HealthIndicator.class);

        await().atMost(LIMIT).until(() -> output.getAll().contains("It waits up to 15 minutes"));
        assertThat(output).contains("join.start-alone", "advertise.address");
        assertThat(run).isNotDone();
        assertThat(gossip.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);

        seeds.set(List.of(startStock()));
        assertThat(run).succeedsWithin(LIMIT);
        await().atMost(LIMIT).until(() -> gossip.health().getStatus().equals(Status.UP));
    }

    @Test
    void aClientWaitsForTheReadyNodesWithoutALimit(CapturedOutput output) {
        Address stock = startStock();
        CompletableFuture<ConfigurableApplicationContext> run =
                run("mode=client", "join.timeout=0s", "join.ready-seeds=" + stock);

        await().atMost(LIMIT).until(() -> output.getAll().contains("joined none of the ready nodes"));
        assertThat(output).contains("gossip-client");
        assertThat(run).isNotDone();

        seeds.set(List.of(stock));
        assertThat(run).succeedsWithin(LIMIT);
    }

    /** The bean with the further seeds stands for a name that has been retired. */
    @Test
    void aNameWithoutAddressesBesideASeedThatIsDownDoesNotEndTheWait(CapturedOutput output) {
        CompletableFuture<ConfigurableApplicationContext> run = run("seeds=127.0.0.1:1");

        await().atMost(LIMIT).until(() -> output.getAll().contains("it is no seed itself"));
        assertThat(run).isNotDone();
    }

    /** A label of this length is invalid, so no resolver sends a query for it. */
    @Test
    void aMistypedSeedStallsTheRolloutAndEachWarningNamesBothFixes(CapturedOutput output) {
        CompletableFuture<ConfigurableApplicationContext> run =
                run("join.timeout=50ms", "seeds=" + "a".repeat(64) + ".invalid:7946");

        await().atMost(LIMIT).until(() -> run.isDone() || output.getAll().contains("it is no seed itself"));

        assertThat(run).isNotDone();
        assertThat(output.getAll().lines().filter(it -> it.contains("WARN") && it.contains("seed")))
                .hasSize(2)
                .allSatisfy(it -> assertThat(it).contains("typo", "dns:name:port", "join.start-alone"));
    }

    @Test
    void aJobThatIsRejectedContinuesAfterTheTimeout(CapturedOutput output) {
        seeds.set(List.of(startStock("security.key=" + KEY)));
        type = WebApplicationType.NONE;

        assertThat(run("security.key=" + OTHER_KEY, "join.timeout=3s")).succeedsWithin(LIMIT);
        assertThat(output).contains("so it finds no service");
    }

    @Test
    void theApplicationFailsToStartIfItRequiresAnotherNode(CapturedOutput output) {
        CompletableFuture<ConfigurableApplicationContext> run =
                run("join.required=true", "join.timeout=50ms", "seeds=127.0.0.1:1");

        assertThat(run).failsWithin(LIMIT);
        assertThat(started).succeedsWithin(LIMIT).matches(shop -> !shop.isActive());
        assertThat(output)
                .containsSubsequence(
                        "APPLICATION FAILED TO START",
                        "gossip.discovery.join.required is true, but this node has not joined",
                        "within 50 ms",
                        "127.0.0.1:1 (",
                        "Action:",
                        "gossip.discovery.seeds");
    }

    @Test
    void anApplicationIsNotReadyBeforeItHasJoinedAReadyNode(CapturedOutput output) throws Exception {
        Address stock = startStock();
        CompletableFuture<ConfigurableApplicationContext> run = run("join.ready-seeds=" + stock);
        ConfigurableApplicationContext shop = started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);

        await().atMost(LIMIT).until(() -> output.getAll().contains("joined none of the ready nodes"));
        assertThat(run).isNotDone();
        AvailabilityChangeEvent.publish(shop, ReadinessState.ACCEPTING_TRAFFIC);
        Health readiness = shop.getBean("readinessStateHealthIndicator", HealthIndicator.class)
                .health();
        assertThat(readiness.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
        assertThat(readiness.getDetails().get("reason")).asString().contains("clear gossip.discovery.join.ready-seeds");

        seeds.set(List.of(stock));
        assertThat(seenByRunner.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).hasSize(1);
        assertThat(shop.getBean(StartupJoin.class).reasonToWait()).isEmpty();
    }

    @Test
    void withoutAFallbackAClosedPortStillStallsTheRollout(CapturedOutput output) {
        CompletableFuture<ConfigurableApplicationContext> run = run("join.ready-seeds=127.0.0.1:1");

        await().atMost(LIMIT).until(() -> output.getAll().contains("joined none of the ready nodes"));
        assertThat(run).isNotDone();
    }

    @Test
    void anApplicationThatNobodyCanReachIsNotReady(CapturedOutput output) throws Exception {
        seeds.set(List.of(startStock("security.mode=none")));

        // A socket on loopback sends nothing to this address, which is reserved for documentation.
        CompletableFuture<ConfigurableApplicationContext> run =
                run("advertise.address=203.0.113.7", "security.mode=none", "join.timeout=1s");

        await().atMost(LIMIT).until(() -> output.getAll().contains("the other nodes cannot reach it at 203.0.113.7"));
        assertThat(run).isNotDone();
    }

    /** The other seed has an address at once, but runs no node. */
    @Test
    void aPendingLookupDelaysReadinessUntilAClusterIsFound() {
        CompletableFuture<List<Address>> slowName = new CompletableFuture<>();
        SeedSource slow = slowName::join;
        NodeConfig config =
                NodeConfig.local().cluster("test").bind("127.0.0.1", 0).seeds("127.0.0.1:1");
        try (Node peer = Node.start(config);
                Node node = Node.start(config, List.of(slow), Network.SOCKETS)) {
            BooleanSupplier maySeedAnswer = () -> node.join().maySeedAnswer();
            await().atMost(LIMIT).until(() -> !peer.join().maySeedAnswer());
            await().atMost(LIMIT).until(() -> node.join().explain().toString().contains("connection refused"));
            assertThat(maySeedAnswer.getAsBoolean()).isTrue();

            try (Node other = Node.start(config.seeds(node.self().address().toString()))) {
                await().atMost(LIMIT).until(node.join()::hasJoined);

                assertThat(node.members()).map(Member::id).contains(other.self());
                assertThat(maySeedAnswer.getAsBoolean()).isFalse();
            }
        } finally {
            slowName.complete(List.of());
        }
    }

    @Test
    void aReadinessGroupThatCouldNotStallARolloutStopsTheStart() {
        assertThatThrownBy(() -> applications.start(
                        "shop",
                        small(),
                        "gossip.discovery.join.ready-seeds=127.0.0.1:1",
                        "management.endpoint.health.group.readiness.include=ping"))
                .hasMessageContaining("lacks readinessState");
    }

    @Test
    void theDefaultDoesNotWait(CapturedOutput output) {
        assertThat(run()).succeedsWithin(LIMIT);

        assertThat(output).doesNotContain("callers cannot find it");
    }

    @Test
    void closingTheContextEndsTheWaitAndNoRunnerStarts() throws Exception {
        configuration = Applications.WebApplication.class;
        CompletableFuture<ConfigurableApplicationContext> run = run("join.timeout=10m", silentSeed());

        await().atMost(LIMIT).until(StartupJoinTest::isWaitingForPeers);
        started.get(LIMIT.toSeconds(), TimeUnit.SECONDS).close();

        assertThat(run)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(SpringApplication.AbandonedRunException.class);
        assertThat(seenByRunner).isNotDone();
    }

    @Test
    void aRejectedApplicationIsNotReadyUntilItsKeyFileIsCorrected(CapturedOutput output, @TempDir Path folder)
            throws Exception {
        seeds.set(List.of(startStock("security.key=" + KEY)));
        Path file = Files.writeString(folder.resolve("key"), OTHER_KEY);
        CompletableFuture<ConfigurableApplicationContext> run = run("security.key-file=" + file);

        await().atMost(LIMIT).until(() -> output.getAll().contains("a seed rejects it"));
        assertThat(output).contains("it encrypts with another key", "join.timeout to 0s");
        assertThat(run).isNotDone();
        Files.writeString(file, KEY);

        assertThat(seenByRunner.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).hasSize(1);
    }

    @Test
    void aRejectionThatIsWaivedHoldsNobodyBack() {
        seeds.set(List.of(startStock("security.key=" + KEY)));

        assertThat(run("security.key=" + OTHER_KEY, "join.timeout=0s")).succeedsWithin(LIMIT);
    }

    @Test
    void aReleaseWithAnotherClusterNameIsNotReady(CapturedOutput output) {
        seeds.set(List.of(startStock("security.key=" + KEY)));

        CompletableFuture<ConfigurableApplicationContext> run =
                run("security.key=" + KEY, "cluster=shopp", "join.timeout=50ms");

        await().atMost(LIMIT).until(() -> output.getAll().contains("not ready, because a seed rejects it"));
        assertThat(output).contains("it has another cluster name");
        assertThat(run).isNotDone();
    }

    private Address startStock(String... settings) {
        stockNode = Node.start(Settings.config(
                Stream.concat(Stream.of("bind.port=0", "seeds=", "cluster=" + cluster), Stream.of(settings))
                        .toArray(String[]::new)));
        stockNode.register(Instance.of("stock", "stock-1", "127.0.0.1", 8080));
        await().atMost(LIMIT).until(() -> !stockNode.catalog().all("stock").isEmpty());
        return stockNode.self().address();
    }

    /** Returns the setting for a seed that accepts connections, but never answers. */
    private String silentSeed() throws IOException {
        silent = new ServerSocket(0, 1000, InetAddress.getByName("127.0.0.1"));
        return "seeds=127.0.0.1:" + silent.getLocalPort();
    }

    private static boolean isWaitingForPeers() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .filter(frame -> frame.getClassName().equals(StartupJoin.class.getName()))
                .anyMatch(frame -> frame.getMethodName().equals("run"));
    }

    /**
     * Starts an application in a new thread. Its node finds others once there are {@link #seeds}.
     */
    private CompletableFuture<ConfigurableApplicationContext> run(String... settings) {
        SpringApplication application = new SpringApplication(configuration);
        application.setRegisterShutdownHook(false);
        application.setWebApplicationType(type);
        application.addInitializers(context -> {
            SeedSource source = seeds::get;
            context.getBeanFactory().registerSingleton("lateSeeds", source);
            ApplicationRunner runner = arguments -> seenByRunner.complete(
                    context.isClosed()
                            ? List.of()
                            : context.getBean(DiscoveryClient.class).getInstances("stock"));
            context.getBeanFactory().registerSingleton("caller", runner);
        });
        ApplicationListener<ApplicationStartedEvent> listener =
                event -> started.complete(event.getApplicationContext());
        application.addListeners(listener);
        CommandLine arguments = new CommandLine("spring.application.name=shop")
                .and(applications.defaults())
                .and(
                        "gossip.discovery.cluster=" + cluster,
                        "gossip.discovery.seeds=",
                        "logging.level.io.gossipdiscovery.spring=info");
        for (String setting : settings) {
            arguments.and("gossip.discovery." + setting);
        }
        CompletableFuture<ConfigurableApplicationContext> run = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                run.complete(application.run(arguments.toArray()));
            } catch (RuntimeException e) {
                run.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return run;
    }
}
