package io.gossipdiscovery.spring.grpc;

import static io.gossipdiscovery.grpc.Names.await;
import static io.gossipdiscovery.grpc.Names.awaitTurns;
import static io.gossipdiscovery.grpc.Names.awaitUnavailable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.AspectOnEverything;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.grpc.Names;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.ChannelBuilderOptions;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Real applications with Spring Boot's gRPC starters, on loopback. */
@Tag("slow")
class SpringGrpcTest {
    /** Spring gRPC's own starters, for Spring Boot 4.0, have other properties. */
    private static final boolean HAS_OWN_STARTERS =
            SpringBootVersion.getVersion().startsWith("4.0.");

    private static final String HOST = HAS_OWN_STARTERS ? "spring.grpc.server.host" : "spring.grpc.server.address";
    private static final String[] CHANNEL = HAS_OWN_STARTERS
            ? new String[] {
                "spring.grpc.client.channels.orders.address=gossip:///orders",
                "spring.grpc.client.channels.orders.default-load-balancing-policy=gossip"
            }
            : new String[] {"spring.grpc.client.channel.orders.target=gossip:///orders"};

    private final List<AutoCloseable> started = new ArrayList<>();
    private final GossipDiscovery cluster = newCluster();

    @AfterEach
    void stop() throws Exception {
        // Without a node, an application does not wait for its callers.
        for (AutoCloseable each : started) {
            if (each instanceof ConfigurableApplicationContext context && context.isActive()) {
                context.getBeanProvider(NodeLifecycle.class).ifAvailable(NodeLifecycle::close);
            }
            each.close();
        }
    }

    @Test
    void aRollingRestartUnderLoadFailsNoCall() throws InterruptedException {
        ConfigurableApplicationContext a = server(cluster, "a");
        ConfigurableApplicationContext b = server(cluster, "b");
        Channel orders = orders(start(cluster));
        awaitTurns(orders, "a", "b");

        Load load = new Load(orders);
        try {
            a.close();
            server(cluster, "new-a");
            load.awaitAnswerOf("new-a");
            b.close();
            server(cluster, "new-b");
            load.awaitAnswerOf("new-b");
        } finally {
            load.stop();
        }

        System.out.println(load.failures.size() + " of " + load.calls + " calls failed");
        assertThat(load.failures).isEmpty();
        awaitTurns(orders, "new-a", "new-b");
    }

    /** The node has no seeds, so it sends nothing. */
    @Test
    void aServerOnLoopbackStopsTheStartIfCallersWouldUseAnotherAddress() {
        assertThatThrownBy(() -> server(
                        cluster,
                        "a",
                        "gossip.discovery.seeds=",
                        "gossip.discovery.advertise.address=192.0.2.77",
                        "gossip.discovery.security.mode=none"))
                .rootCause()
                .hasMessageContainingAll(HOST + " is 127.0.0.1", "192.0.2.77");
    }

    @Test
    void theServerRunsForAsLongAsItIsRegisteredAlsoAfterARestart() {
        ConfigurableApplicationContext server = server(cluster, "a", "spring.main.lazy-initialization=true");
        Instance first = registered(server);
        assertThat(first.port()).isEqualTo(grpcPort(server));
        assertThat(first.metadata()).isEqualTo(Map.of("scheme", "grpc"));
        Watcher watcher = server.getBean(Watcher.class);
        Channel orders = orders(server);
        awaitTurns(orders, "a");

        server.stop();
        server.start();

        assertThat(watcher.seen).containsExactly("started with []", "stops with []", "started with []");
        assertThat(registered(server).port()).isEqualTo(grpcPort(server));
        awaitTurns(orders, "a");
        // The channel follows the new node.
        cluster.register(first.withId("b").withPort(grpcPort(server(newCluster(), "b"))));
        awaitTurns(orders, "a", "b");
    }

    @Test
    void besideAWebServerThePortIsMetadataAndFiltersApply() {
        ConfigurableApplicationContext web = server(cluster, "web", "spring.main.web-application-type=servlet");
        Instance instance = registered(web);
        assertThat(instance.port()).isEqualTo(web.getEnvironment().getProperty("local.server.port", Integer.class));
        assertThat(instance.metadata())
                .containsEntry("gRPC_port", String.valueOf(grpcPort(web)))
                .doesNotContainKey("scheme");
        Channel orders = orders(web);
        awaitTurns(orders, "web");

        web.getBean(GossipRegistration.class).getMetadata().put("unwanted", "true");
        awaitUnavailable(orders, "a filter of this application excludes it");
    }

    @Test
    void aChannelUsesOurBalancer() {
        ConfigurableApplicationContext server = server(cluster, "a");

        awaitTurns(orders(server), "a");

        Node node = (Node) server.getBean(GossipNode.class).discovery();
        assertThat(NamedBalancer.among(node.callers().list())).isNotEmpty();
    }

    @Test
    void anAspectStopsNoStart() {
        ConfigurableApplicationContext server =
                server(cluster, "a", "spring.main.sources=" + AspectOnEverything.class.getName());

        assertThat(AopUtils.isAopProxy(server.getBean("gossipDiscoveryClient"))).isTrue();
        assertThat(registered(server).port()).isEqualTo(grpcPort(server));
        awaitTurns(orders(server), "a");
    }

    @Test
    void aPortFromThePropertiesWins() {
        ConfigurableApplicationContext mapped =
                server(cluster, "a", "gossip.discovery.registration.port=80", "gossip.discovery.metadata.gRPC_port=90");

        assertThat(registered(mapped).port()).isEqualTo(80);
        assertThat(registered(mapped).metadata()).isEqualTo(Map.of("gRPC_port", "90"));
    }

    @Test
    void twoClustersInOneJvmStayApart() {
        GossipDiscovery other = newCluster();
        ConfigurableApplicationContext first = server(cluster, "first");
        ConfigurableApplicationContext second =
                server(other, "second", "spring.cloud.discovery.blocking.enabled=false");
        Channel older = orders(second);
        awaitTurns(orders(first), "first");
        awaitTurns(older, "second");

        first.close();

        awaitTurns(orders(second), "second");
        second.getBean(GossipRegistration.class).getMetadata().put("unwanted", "true");
        awaitUnavailable(older, "a filter of this application excludes it");
    }

    @Test
    void aBeanCanCallWhileItIsCreatedAndACallerRegistersNothing() {
        server(cluster, "a");

        ConfigurableApplicationContext caller = start(cluster, "call-early=true");

        assertThat(caller.getBean("earlyAnswer")).isEqualTo("a");
        assertThat(caller.getBean(GossipNode.class).discovery().registered()).isEmpty();
    }

    @Test
    void aChannelCanBeCreatedWhileGossipIsSwitchedOff() {
        ConfigurableApplicationContext caller = start(
                cluster, "gossip.discovery.enabled=false", "gossip.discovery.load-balancer.fallback=http://{service}");

        awaitUnavailable(orders(caller), "orders");
    }

    private GossipDiscovery newCluster() {
        NodeConfig config = NodeConfig.lan().cluster("test-" + UUID.randomUUID());
        GossipDiscovery seed = Node.start(config.bind("127.0.0.1", 0));
        started.add(seed);
        return seed;
    }

    private ConfigurableApplicationContext server(GossipDiscovery seed, String name, String... settings) {
        Stream<String> own = Stream.of("spring.application.name=orders", "answer=" + name);
        return start(seed, Stream.concat(own, Stream.of(settings)).toArray(String[]::new));
    }

    private ConfigurableApplicationContext start(GossipDiscovery seed, String... settings) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=none",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        HOST + "=127.0.0.1",
                        "spring.grpc.server.port=0",
                        "gossip.discovery.bind.address=127.0.0.1",
                        "gossip.discovery.bind.port=0",
                        "gossip.discovery.shutdown.drain=2s",
                        "gossip.discovery.cluster=" + seed.cluster(),
                        "gossip.discovery.seeds=" + seed.self().address())
                .properties(CHANNEL)
                .properties(settings)
                .run();
        started.add(context);
        return context;
    }

    private static Channel orders(ApplicationContext context) {
        // gRPC keeps a removed connection for 5 s, and the context would wait for that at its end.
        return context.getBean(GrpcChannelFactory.class)
                .createChannel("orders", ChannelBuilderOptions.defaults().withShutdownGracePeriod(Duration.ZERO));
    }

    private static Instance registered(ApplicationContext context) {
        List<Instance> all = context.getBean(GossipNode.class).discovery().registered();
        assertThat(all).hasSize(1);
        return all.get(0);
    }

    private static int grpcPort(ApplicationContext context) {
        return context.getBean(GrpcServerLifecycle.class).getPort();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        @ConditionalOnProperty("answer")
        BindableService names(Environment environment) {
            return Names.service(environment.getProperty("answer"));
        }

        @Bean
        @ConditionalOnProperty("call-early")
        String earlyAnswer(GrpcChannelFactory channels) {
            return Names.callWhenReady(channels.createChannel("orders"));
        }

        @Bean
        InstanceFilter filter() {
            return instance -> !instance.getMetadata().containsKey("unwanted");
        }

        @Bean
        Watcher watcher(GossipNode node) {
            return new Watcher(node, new CopyOnWriteArrayList<>());
        }
    }

    /** Records what is registered at the moments when the gRPC server starts and stops. */
    record Watcher(GossipNode node, List<String> seen) implements ApplicationListener<ApplicationEvent> {
        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            if (event instanceof GrpcServerStartedEvent) {
                seen.add("started with " + node.discovery().registered());
            } else if (event instanceof GrpcServerShutdownEvent) {
                node.running().ifPresent(it -> seen.add("stops with " + it.registered()));
            }
        }
    }

    /** Two threads that call without a pause. */
    private static final class Load {
        final Set<String> answered = ConcurrentHashMap.newKeySet();
        final Queue<StatusRuntimeException> failures = new ConcurrentLinkedQueue<>();
        final AtomicInteger calls = new AtomicInteger();
        private final AtomicBoolean isStopped = new AtomicBoolean();
        private final List<Thread> threads;

        Load(Channel channel) {
            threads = Stream.generate(() -> new Thread(() -> run(channel)))
                    .limit(2)
                    .toList();
            threads.forEach(Thread::start);
        }

        private void run(Channel channel) {
            while (!isStopped.get() && failures.isEmpty()) {
                calls.incrementAndGet();
                try {
                    answered.add(Names.call(channel));
                } catch (StatusRuntimeException e) {
                    failures.add(e);
                }
            }
        }

        void awaitAnswerOf(String name) {
            await().until(() -> answered.contains(name) || !failures.isEmpty());
        }

        void stop() throws InterruptedException {
            isStopped.set(true);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }
}
