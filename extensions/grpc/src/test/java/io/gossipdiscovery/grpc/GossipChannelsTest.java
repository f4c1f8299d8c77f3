package io.gossipdiscovery.grpc;

import static io.gossipdiscovery.grpc.Names.await;
import static io.gossipdiscovery.grpc.Names.awaitTurns;
import static io.gossipdiscovery.grpc.Names.awaitUnavailable;
import static io.gossipdiscovery.grpc.Names.calls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.grpc.internal.SteadyPolicyProvider;
import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ProblemKind;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real channels, servers and nodes on loopback. */
class GossipChannelsTest {
    private static final String ORDERS = "gossip:///orders";
    private static final ChannelCredentials PLAIN = InsecureChannelCredentials.create();
    private static final NodeConfig CONFIG =
            NodeConfig.lan().cluster("test-" + UUID.randomUUID()).bind("127.0.0.1", 0);

    private final List<Runnable> cleanUp = new ArrayList<>();
    private final GossipDiscovery node = node(CONFIG);

    @AfterEach
    void stop() {
        cleanUp.forEach(Runnable::run);
    }

    @Test
    void callsTakeTurnsAndFollowChanges() throws IOException {
        Instance a = register("a");
        ManagedChannel channel = build(orders());
        awaitTurns(channel, "a");

        Instance b = register("b");
        awaitTurns(channel, "a", "b");

        node.register(a.withStatus(InstanceStatus.DRAINING));
        awaitTurns(channel, "b");

        node.deregister(b);
        awaitTurns(channel, "a");
    }

    @Test
    @Tag("slow")
    void callsFailWithoutAnInstanceAndSucceedWhenItReturns() throws IOException {
        Instance a = register("a");
        ManagedChannel channel = build(orders());
        awaitTurns(channel, "a");
        assertThat(channel.authority()).as("the name that TLS checks").isEqualTo("orders");

        node.deregister(a);
        awaitUnavailable(channel, "has no instance to call");

        node.register(a);
        awaitTurns(channel, "a");
    }

    @Test
    @Tag("slow")
    void aServerThatAnswersUnavailableGetsFewCalls() throws IOException {
        AtomicBoolean isUnavailable = new AtomicBoolean();
        register("a");
        register("b", isUnavailable);
        SteadyPolicyProvider policy = new SteadyPolicyProvider();
        LoadBalancerRegistry.getDefaultRegistry().register(policy);
        cleanUp.add(() -> LoadBalancerRegistry.getDefaultRegistry().deregister(policy));
        ManagedChannel ours = build(orders().defaultLoadBalancingPolicy(policy.getPolicyName()));
        ManagedChannel control = build(orders().defaultLoadBalancingPolicy("round_robin"));
        awaitTurns(ours, "a", "b");
        awaitTurns(control, "a", "b");

        isUnavailable.set(true);

        long failed = failedOf(ours, 2000);
        long failedOfControl = failedOf(control, 2000);
        System.out.printf("Failed calls: ours %d, round_robin %d%n", failed, failedOfControl);
        assertThat(failedOfControl).isEqualTo(1000);
        assertThat(failed).isLessThan(failedOfControl / 10);
    }

    @Test
    void callsGoToADrainingServerIfTheOnlyOtherOneFails() throws IOException {
        register("failing", new AtomicBoolean(true));
        node.register(instance("draining", server("draining")).withStatus(InstanceStatus.DRAINING));
        ManagedChannel channel = build(orders());

        awaitTurns(channel, "draining");
    }

    @Test
    void deadlinesThatPassCauseAFailover() throws IOException {
        ServerInterceptor neverAnswers = new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return new ServerCall.Listener<>() {};
            }
        };
        register("hanging", neverAnswers);
        node.register(instance("draining", server("draining")).withStatus(InstanceStatus.DRAINING));
        ManagedChannel channel = build(orders());

        await().ignoreException(StatusRuntimeException.class)
                .until(() -> Names.call(channel, Duration.ofMillis(100)).equals("draining"));
    }

    private void register(String name, AtomicBoolean isUnavailable) throws IOException {
        ServerInterceptor switchable = new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                if (!isUnavailable.get()) {
                    return next.startCall(call, headers);
                }
                call.close(Status.UNAVAILABLE, new Metadata());
                return new ServerCall.Listener<>() {};
            }
        };
        register(name, switchable);
    }

    private void register(String name, ServerInterceptor interceptor) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(Names.service(name))
                .intercept(interceptor)
                .build();
        cleanUp.add(0, server::shutdownNow);
        node.register(instance(name, server.start()));
    }

    private static long failedOf(ManagedChannel channel, int calls) {
        long failed = 0;
        for (int i = 0; i < calls; i++) {
            try {
                Names.call(channel);
            } catch (StatusRuntimeException e) {
                failed++;
            }
        }
        return failed;
    }

    @Test
    void thePolicyOfTheUserStays() throws IOException {
        Instance a = register("a");
        Instance b = register("b");
        ManagedChannel channel = build(orders().defaultLoadBalancingPolicy("pick_first"));
        assertThat(Set.copyOf(calls(channel, 50))).hasSize(1);

        node.replace(List.of(a.key(), b.key()), List.of());
        awaitUnavailable(channel, "has no instance to call");

        node.register(b);
        awaitTurns(channel, "b");
    }

    @Test
    void theLastInstanceGetsNoCallsWhileItIsOutOfService() throws IOException {
        ManagedChannel channel = build(orders());
        awaitUnavailable(
                channel, "Service 'orders' has no instance to call. This node knows no instance with that name");
        Instance a = register("a");
        awaitTurns(channel, "a");

        node.register(a.withStatus(InstanceStatus.OUT_OF_SERVICE));
        awaitUnavailable(channel, "orders/a: it is out of service");

        node.register(a);
        register("b");
        awaitTurns(channel, "a", "b");
    }

    @Test
    void theServiceConfigOfTheUserAlsoAppliesWithoutInstances() throws Exception {
        Map<String, ?> method = Map.of("name", List.of(Map.of()), "waitForReady", true);
        ManagedChannel waiting = build(orders().defaultServiceConfig(Map.of("methodConfig", List.of(method))));
        Instance a = register("a");
        awaitTurns(waiting, "a");

        node.deregister(a);
        await().until(() -> waiting.getState(false) == ConnectivityState.TRANSIENT_FAILURE);
        // The channel runs this after it has finished the change.
        CompletableFuture<Void> settled = new CompletableFuture<>();
        waiting.notifyWhenStateChanged(ConnectivityState.READY, () -> settled.complete(null));
        settled.get(60, TimeUnit.SECONDS);
        Future<String> answer = ClientCalls.futureUnaryCall(waiting.newCall(Names.GET, CallOptions.DEFAULT), "");
        register("b");

        assertThat(answer.get(60, TimeUnit.SECONDS)).isEqualTo("b");
    }

    @Test
    void onlyARegisteredGrpcPortIsCalled() throws IOException {
        Instance http = instance("http", server("http")).withMetadata(Map.of());
        node.register(http);
        node.register(http.withId("large").withMetadata(Map.of("gRPC_port", "65536")));
        node.register(http.withId("text").withMetadata(Map.of("gRPC_port", "x", "scheme", "grpc")));
        ManagedChannel channel = build(orders());
        awaitUnavailable(channel, "orders/http: it registers no gRPC port");

        String port = String.valueOf(server("grpc").getPort());
        node.register(http.withId("both")
                .withHost("localhost")
                .withMetadata(Map.of("gRPC_port", port))
                .withStatus(InstanceStatus.DRAINING));
        awaitTurns(channel, "grpc");
    }

    @Test
    void filtersApplyAndTheChannelOutlivesTheirErrors() throws IOException {
        Instance a = register("a");
        register("b");
        Predicate<Instance> filter = it -> it.id().equals("b") || Integer.parseInt(it.version()) > 1;
        ManagedChannel channel = build(GossipChannels.newBuilder(node, filter, ORDERS, PLAIN));
        awaitUnavailable(channel, "The lookup failed: java.lang.NumberFormatException");

        node.register(a.withVersion("1"));
        awaitTurns(channel, "b");
    }

    @Test
    void aKilledServerLeavesAndItsSuccessorIsCalled() throws IOException {
        NodeConfig joining = CONFIG.seeds(node.self().address().toString());
        GossipDiscovery killed = node(joining);
        Server server = server("killed");
        killed.register(instance("a", server));
        ManagedChannel channel = build(orders());
        awaitTurns(channel, "killed");

        killed.close();
        server.shutdownNow();
        awaitUnavailable(channel, "has no instance to call");

        node(joining).register(instance("a", server("successor")));
        awaitTurns(channel, "successor");
    }

    @Test
    @Tag("slow")
    void tlsChecksTheNameOfTheServiceWhateverTheInstanceRegisters(@TempDir Path folder) throws Exception {
        KeyStore store = certificate(folder, "dns:orders,ip:127.0.0.1");
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "password".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        ChannelCredentials tls = TlsChannelCredentials.newBuilder()
                .trustManager(trust.getTrustManagers())
                .build();
        Server secure = server(
                "secure",
                TlsServerCredentials.newBuilder()
                        .keyManager(keys.getKeyManagers())
                        .build());

        register("plain");
        ManagedChannel orders = build(GossipChannels.newBuilder(node, ORDERS, tls));
        awaitUnavailable(orders, "not an SSL/TLS record");

        Instance instance = instance("secure", secure);
        node.register(instance);
        awaitTurns(orders, "secure");

        node.register(
                Instance.of("billing", "b", instance.host(), instance.port()).withMetadata(instance.metadata()));
        String billing = "gossip:///billing";
        awaitUnavailable(build(GossipChannels.newBuilder(node, billing, tls)), "name matching billing");
        awaitTurns(build(GossipChannels.newBuilder(node, billing, tls).overrideAuthority("orders")), "secure");
    }

    @Test
    void anIdleChannelSeesChangesWhenItIsUsedAgain() throws IOException {
        Instance a = register("a");
        ManagedChannel channel = build(orders());
        awaitTurns(channel, "a");

        channel.enterIdle();
        node.deregister(a);
        register("b");
        awaitTurns(channel, "b");
        register("c");
        awaitTurns(channel, "b", "c");
    }

    /** {@code ProblemTrackerTest} checks that these counts become a problem if they last. */
    @Test
    void theNodeCountsTheCallsThatFail() throws IOException {
        register("a", new AtomicBoolean(true));
        ManagedChannel failing = build(orders());
        ManagedChannel missing = build(GossipChannels.newBuilder(node, "gossip:///vets", PLAIN));

        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            awaitUnavailable(failing, "");
            awaitUnavailable(missing, "has no instance to call");
            assertThat(((Node) node).diagnostics().diagnose().callGraph().edges())
                    .allMatch(it -> it.lastMinute().calls() > 0)
                    .allMatch(it -> it.lastMinute().errors() == it.lastMinute().calls())
                    .map(CallGraph.Edge::service)
                    .containsExactlyInAnyOrder("orders", "vets");
        });
    }

    @Test
    @Tag("slow")
    void anotherNodeNamesACalledServiceUntilItJoins() throws IOException {
        Node other = (Node) node(CONFIG.seeds(node.self().address().toString()));
        Callable<List<String>> missing = () -> other.diagnostics().diagnose().problems().stream()
                .filter(it -> it.kind() == ProblemKind.MISSING_SERVICE)
                .map(Problem::subject)
                .toList();

        ManagedChannel channel = build(orders());
        await().until(() -> {
            awaitUnavailable(channel, "has no instance to call");
            return missing.call().equals(List.of("orders"));
        });

        register("a");
        await().until(missing, List::isEmpty);
    }

    @Test
    void theNodeKeepsNothingOfAClosedChannel() throws Exception {
        register("a");
        WeakReference<Object> filter = useAndCloseAChannel();

        await().until(() -> {
            System.gc();
            return filter.get() == null;
        });
    }

    private WeakReference<Object> useAndCloseAChannel() throws InterruptedException {
        AtomicBoolean isWanted = new AtomicBoolean(true);
        ManagedChannel channel = GossipChannels.newBuilder(node, any -> isWanted.get(), ORDERS, PLAIN)
                .build();
        awaitTurns(channel, "a");
        assertThat(channel.shutdown().awaitTermination(60, TimeUnit.SECONDS)).isTrue();
        return new WeakReference<>(isWanted);
    }

    @Test
    void aWrongTargetOrAMissingNodeNamesTheFix() {
        for (String target : List.of("gossip://orders", "gossip:///orders:9090", "gossip:///")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(GossipChannels.newBuilder(node, target, PLAIN)::build)
                    .withMessageContaining("Write gossip:///SERVICE");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(Grpc.newChannelBuilder(ORDERS, PLAIN)::build)
                .withMessageContaining("GossipChannels.newBuilder");
    }

    @Test
    void aTargetWithoutSchemeIsStillAHostAndAPort() throws IOException {
        String target = "127.0.0.1:" + server("a").getPort();

        awaitTurns(build(Grpc.newChannelBuilder(target, PLAIN)), "a");
    }

    @Test
    void theNodeProbesAServerThatLeavesACallUnanswered() throws IOException {
        register("a", new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return new ServerCall.Listener<>() {};
            }
        });
        int grpcPort = node.catalog().all("orders").get(0).instance().port();
        node.register(Instance.of("orders", "a", "127.0.0.1", 1).withMetadata(MetadataKeys.GRPC_PORT, "" + grpcPort));
        // By itself, this node probes only once a minute.
        GossipDiscovery caller = node(
                CONFIG.seeds(node.self().address().toString()).with(Setting.PROBE_INTERVAL, Duration.ofMinutes(1)));
        ManagedChannel channel = build(GossipChannels.newBuilder(caller, ORDERS, PLAIN));

        await().until(() -> {
            assertThatExceptionOfType(StatusRuntimeException.class)
                    .isThrownBy(() -> Names.call(channel, Duration.ofMillis(300)));
            return caller.diagnostics().counters().get("probes.answered") >= 3;
        });
    }

    @Test
    void aServerThatAnswersNoCallLosesItsTurnsBeforeAnyDeadline() throws IOException {
        AtomicBoolean hangs = new AtomicBoolean();
        register("a");
        register("b", new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return hangs.get() ? new ServerCall.Listener<>() {} : next.startCall(call, headers);
            }
        });
        ManagedChannel channel = build(orders());
        awaitTurns(channel, "a", "b");
        hangs.set(true);
        List<CompletableFuture<String>> calls = new ArrayList<>();

        await().until(() -> {
            calls.add(
                    0,
                    CompletableFuture.supplyAsync(
                            () -> Names.call(channel, Duration.ofHours(1)), it -> new Thread(it).start()));
            return calls.stream()
                            .skip(1)
                            .limit(5)
                            .filter(CompletableFuture::isDone)
                            .count()
                    == 5;
        });
    }

    private GossipDiscovery node(NodeConfig config) {
        GossipDiscovery started = Node.start(config);
        cleanUp.add(0, started::close);
        return started;
    }

    private ManagedChannelBuilder<?> orders() {
        return GossipChannels.newBuilder(node, ORDERS, PLAIN);
    }

    private ManagedChannel build(ManagedChannelBuilder<?> builder) {
        ManagedChannel channel = builder.build();
        cleanUp.add(0, channel::shutdownNow);
        return channel;
    }

    private Instance register(String name) throws IOException {
        Instance instance = instance(name, server(name));
        node.register(instance);
        await().until(() -> node.select("orders").instances().contains(instance));
        return instance;
    }

    private static Instance instance(String id, Server server) {
        return Instance.of("orders", id, "127.0.0.1", server.getPort()).withMetadata(Map.of("scheme", "grpc"));
    }

    private Server server(String name) throws IOException {
        return server(name, InsecureServerCredentials.create());
    }

    private Server server(String name, ServerCredentials credentials) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
                .addService(Names.service(name))
                .build();
        cleanUp.add(0, server::shutdownNow);
        return server.start();
    }

    private static KeyStore certificate(Path folder, String names) throws Exception {
        Path file = folder.resolve("store.p12");
        ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
        String options = "-genkeypair -keyalg EC -dname CN=test -storepass password -ext san=";
        keytool.command().addAll(List.of((options + names).split(" ")));
        keytool.command().addAll(List.of("-keystore", file.toString()));
        assertThat(keytool.start().waitFor()).isZero();
        return KeyStore.getInstance(file.toFile(), "password".toCharArray());
    }
}
