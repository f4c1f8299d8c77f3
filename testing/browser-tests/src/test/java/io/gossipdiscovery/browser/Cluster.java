package io.gossipdiscovery.browser;

import static java.lang.Boolean.TRUE;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.spring.calls.GossipCallsAutoConfiguration;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.NodeStarter;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;

/**
 * An application that serves the cluster page, and other members. All run in this JVM with the code
 * that runs in production, and a network in memory connects them. So they can have addresses of
 * several machines.
 */
final class Cluster implements AutoCloseable {
    private static final String NAME = "production";
    private static final String KEY = "kW6m0PNm3WbmYc1nYg9hLr0lQyJm7S2cXo5vT8aUeZk=";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final List<String> ZONES = List.of("a", "b", "c");

    /** The application has a filter that excludes the instances of this version. */
    static final String FILTERED_VERSION = "0.0.1";

    private final Map<String, Node> members = new HashMap<>();
    private final ScheduledExecutorService calls = Executors.newSingleThreadScheduledExecutor();
    private final int network;
    private final boolean hasCalls;
    private final String seed;
    private final ConfigurableApplicationContext application;

    /** Starts the application, which is {@code gateway-1} in zone a. No member has the module for calls. */
    Cluster() {
        this(10);
    }

    /**
     * @param network first number of all addresses. With 127, all members seem to run on one
     *     machine
     */
    Cluster(int network) {
        this(network, false);
    }

    /** Starts a cluster whose members have the module for calls. The application also uses its load balancer. */
    static Cluster withCalls() {
        return new Cluster(10, true);
    }

    private Cluster(int network, boolean hasCalls) {
        this.network = network;
        this.hasCalls = hasCalls;
        seed = network + ".1.0.2:7946";
        application = new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .run(
                        "--spring.application.name=gateway",
                        "--spring.application.version=6.1.0",
                        "--spring.main.banner-mode=off",
                        "--server.port=0",
                        "--spring.jackson.default-property-inclusion=non_null",
                        "--management.endpoints.web.exposure.include=gossip",
                        "--gossip.discovery.cluster=" + NAME,
                        hasCalls
                                ? "--gossip.discovery.load-balancer.enabled=true"
                                : "--spring.autoconfigure.exclude=" + GossipCallsAutoConfiguration.class.getName(),
                        "--gossip.discovery.instance-id=gateway-1",
                        "--gossip.discovery.zone=a",
                        "--gossip.discovery.bind.address=" + network + ".1.0.2",
                        "--gossip.discovery.bind.port=7946",
                        "--gossip.discovery.security.key=" + KEY,
                        "--gossip.discovery.seeds=" + seed,
                        "--gossip.discovery.join.timeout=0s");
    }

    /** Returns the filter in front of the application. */
    Doorkeeper doorkeeper() {
        return application.getBean(Doorkeeper.class);
    }

    /** Stops the application that serves the page. As after a kill, the page sees no step of the shutdown. */
    void stopApplication() {
        doorkeeper().answer(Doorkeeper.Answer.BAD_GATEWAY);
        application.close();
    }

    /** Returns the URL of a path of the application. */
    String url(String path) {
        String port = application.getEnvironment().getRequiredProperty("local.server.port");
        return "http://127.0.0.1:" + port + path;
    }

    /** Starts instances of a service, each on a member of its own. The zones take turns. */
    void start(String service, String version, int first, int last) {
        start(service, version, first, last, hasCalls);
    }

    /** Starts instances whose members lack the module for calls, even if the application has it. */
    void startWithoutCalls(String service, String version, int first, int last) {
        start(service, version, first, last, false);
    }

    /** Adds the module for calls to the member of an instance. */
    void addCalls(String id) {
        NodeCalls.of(members.get(id));
    }

    /** Lets an instance announce a management port, as one with a cluster page does. */
    void addPage(String id, int port) {
        Node member = members.get(id);
        member.register(member.registered().get(0).withMetadata("management.port", String.valueOf(port)));
    }

    private void start(String service, String version, int first, int last, boolean withCalls) {
        for (int number = first; number <= last; number++) {
            int zone = (number - 1) % ZONES.size();
            int subnet = Math.floorMod(service.hashCode(), 250) + 1;
            String host = "%d.%d.%d.%d".formatted(network, zone + 1, subnet, number);
            start(Instance.of(service, service + "-" + number, host, 8080).withVersion(version), zone, withCalls);
        }
    }

    /** Starts the first instance of a service at the address that another instance had. */
    void startInPlaceOf(String id, String service, String version) {
        String host = members.get(id).registered().get(0).host();
        start(Instance.of(service, service + "-1", host, 8080).withVersion(version), 0, hasCalls);
    }

    private void start(Instance instance, int zone, boolean withCalls) {
        NodeConfig config = NodeConfig.lan()
                .cluster(NAME)
                .key(KEY)
                .bind(instance.host(), 7946)
                .labels(Map.of("zone", ZONES.get(zone)));
        Node member = application.getBean(NodeStarter.class).start(config, () -> List.of(Address.parse(seed)));
        if (withCalls) {
            NodeCalls.of(member);
        }
        member.register(instance.withMetadata(Map.of("zone", ZONES.get(zone))));
        members.put(instance.id(), member);
    }

    /** Lets the application call a service that has no instance, too often for chance. */
    void failToCall(String service) {
        // A name that is called only within one second is not announced.
        ((Node) application.getBean(GossipNode.class).discovery())
                .callers()
                .missingServices()
                .add(service, Found.NOWHERE, Instant.now().minusSeconds(2));
        for (int i = 0; i < 10; i++) {
            assertThatIllegalStateException()
                    .isThrownBy(
                            () -> application.getBean(LoadBalancerClient.class).execute(service, instance -> "answer"));
        }
    }

    /** Lets the member of an instance find no instance of a service for a call, until the cluster is closed. */
    void keepMissing(String id, String service) {
        Node member = members.get(id);
        calls.scheduleAtFixedRate(
                () -> member.callers().missingServices().add(service, Found.NOWHERE, Instant.now()),
                0,
                1,
                TimeUnit.SECONDS);
    }

    /** The instances whose ids match {@code failing} answer with an error. */
    private void call(String service, ServiceInstance chosen, String failing, HttpStatus error) {
        Object answer = chosen.getInstanceId().matches(failing) ? new ResponseData(error, null, null, null) : "answer";
        try {
            application.getBean(LoadBalancerClient.class).execute(service, chosen, instance -> answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Lets the application call a service 50 times a second, until the cluster is closed. The load
     * balancer would try the failing instance so rarely that naming it takes a minute, so that
     * instance gets one more call each second.
     */
    void keepCalling(String service, String failing) {
        LoadBalancerClient balancer = application.getBean(LoadBalancerClient.class);
        ServiceInstance bad = application.getBean(DiscoveryClient.class).getInstances(service).stream()
                .filter(it -> it.getInstanceId().equals(failing))
                .findFirst()
                .orElseThrow();
        calls.scheduleWithFixedDelay(
                () -> call(service, balancer.choose(service), failing, HttpStatus.BAD_GATEWAY),
                0,
                20,
                TimeUnit.MILLISECONDS);
        calls.scheduleWithFixedDelay(() -> call(service, bad, failing, HttpStatus.BAD_GATEWAY), 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Lets the application call a service whose instances all answer 500, until the cluster is closed.
     * A 502 would become an outage after 30 seconds, which a test on a busy machine can reach.
     */
    void keepFailing(String service) {
        LoadBalancerClient balancer = application.getBean(LoadBalancerClient.class);
        calls.scheduleWithFixedDelay(
                () -> call(service, balancer.choose(service), ".*", HttpStatus.INTERNAL_SERVER_ERROR),
                0,
                100,
                TimeUnit.MILLISECONDS);
    }

    /**
     * Lets the member of an instance call a service five times a second, until the cluster is
     * closed. It has already done so for 30 seconds. The instances whose ids match {@code failing}
     * answer with an error after two seconds.
     */
    void keepCallingFrom(String id, String service, String failing) {
        keepCallingFrom(id, service, failing, Duration.ofMillis(200));
    }

    /** Does the same with another pause between the calls. */
    void keepCallingFrom(String id, String service, String failing, Duration pause) {
        keepCallingFrom(id, service, failing, pause, Outcome.ERROR);
    }

    /** Does the same with another outcome of the failing calls. */
    void keepCallingFrom(String id, String service, String failing, Duration pause, Outcome failure) {
        PriorityBalancer<CatalogEntry> balancer = newBalancer(id, service);
        LongConsumer call = now -> {
            CatalogEntry chosen = balancer.pick(List.of(), now).orElseThrow();
            boolean fails = chosen.instance().id().matches(failing);
            long millis = fails ? 2000 : 10 + 3 * service.length();
            balancer.start(chosen, now - millis * 1_000_000).end(fails ? failure : Outcome.SUCCESS, now);
        };
        for (long age = Duration.ofSeconds(30).dividedBy(pause); age > 0; age--) {
            call.accept(System.nanoTime() - age * pause.toNanos());
        }
        calls.scheduleAtFixedRate(() -> call.accept(System.nanoTime()), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
        members.get(id).callers().add(new NamedBalancer(balancer).attach());
    }

    /**
     * Lets the member of an instance call a service until the cluster is closed. It has already
     * done so for 15 minutes, at a rate that rises and falls. For the last four minutes, one call
     * in {@code every} has had the outcome.
     */
    void keepCallingFrom(String id, String service, int every, Outcome outcome) {
        PriorityBalancer<CatalogEntry> balancer = newBalancer(id, service);
        long start = System.nanoTime();
        long change = start - Duration.ofMinutes(4).toNanos();
        long pause = 8_000_000L * service.length();
        Map<CatalogEntry, Integer> counts = new HashMap<>();
        LongConsumer call = now -> {
            CatalogEntry chosen = balancer.pick(List.of(), now).orElseThrow();
            boolean isHit = counts.merge(chosen, 1, Integer::sum) % every == 0 && now > change;
            Outcome result = isHit ? outcome : Outcome.SUCCESS;
            balancer.start(chosen, now - (result == Outcome.SUCCESS ? pause / 2 : 3 * pause))
                    .end(result, now);
        };
        long age = Duration.ofMinutes(15).toNanos();
        while (age > 0) {
            call.accept(start - age);
            age -= (long) (pause * (1 + 0.2 * Math.sin(age / 2e3 / pause)));
        }
        calls.scheduleAtFixedRate(() -> call.accept(System.nanoTime()), 0, pause, TimeUnit.NANOSECONDS);
        members.get(id).callers().add(new NamedBalancer(balancer).attach());
    }

    void callWithoutCounting(String id, String service) {
        members.get(id).callers().add(plainCaller(service));
    }

    /** Calls a service as Spring's own load balancer does, without counting. */
    private static ServiceCalls<?> plainCaller(String service) {
        ServiceCalls<Target> calls = new ServiceCalls<>(service, it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
        calls.markCalled(Long.MAX_VALUE / 2); // later than any time in a test, so that it stays active
        return calls;
    }

    /** Lets an instance serve ten requests a second, until the cluster is closed. */
    void keepServing(String id) {
        CallWindow window = NodeCalls.of(members.get(id)).local().served().window();
        calls.scheduleAtFixedRate(() -> window.addServed(200, System.nanoTime()), 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Lets the member of an instance start a call that never ends. */
    void hangInCall(String id, String service) {
        PriorityBalancer<CatalogEntry> balancer = newBalancer(id, service);
        long now = System.nanoTime();
        balancer.start(balancer.pick(List.of(), now).orElseThrow(), now);
        members.get(id).callers().add(new NamedBalancer(balancer).attach());
    }

    private PriorityBalancer<CatalogEntry> newBalancer(String id, String service) {
        Node member = members.get(id);
        await(node -> member.catalog().all(service).size()
                == node.catalog().all(service).size());
        PriorityBalancer<CatalogEntry> balancer = new PriorityBalancer<>(
                service, it -> Target.of(it.instance()), Math::random, new Rules(true, false, true, Duration.ZERO));
        balancer.update(member.select(service).candidates(), System.nanoTime());
        return balancer;
    }

    /** Replaces the response of an instance's member to the query for its calls. */
    void respondToCallsQuery(String id, Supplier<byte[]> response) {
        members.get(id).messaging().respond("gossip-discovery.calls", query -> response.get());
    }

    /** Drops all packets to and from the members of these instances, and of no others. */
    void cutOff(String... ids) {
        application
                .getBean(MemoryNetwork.class)
                .partition(Stream.of(ids)
                        .map(id -> members.get(id).self().address())
                        .collect(Collectors.toSet()));
    }

    private Node node() {
        return application.getBean(NodeLifecycle.class).discovery();
    }

    /** Lets the member of an instance announce a problem of its own. An empty detail ends it. */
    void announce(String id, ProblemKind kind, String detail) {
        members.get(id).announcer().announce(kind, Optional.of(detail).filter(it -> !it.isEmpty()));
    }

    /** Changes the status of an instance. */
    void announce(String id, InstanceStatus status) {
        Node member = members.get(id);
        member.register(member.registered().get(0).withStatus(status));
    }

    /** Lets the member of an instance register another one, as an agent does. */
    void register(String id, Instance instance) {
        members.get(id).register(instance);
    }

    /** Adds a fact to the settings of an instance's member. */
    void addFact(String id, String name, String value) {
        members.get(id).addSetting(name, value);
    }

    /** Stops the member of an instance as a normal shutdown does. */
    void leave(String id) {
        members.get(id).leave(Duration.ofSeconds(1)).join();
    }

    /** Stops the member of an instance as {@code kill -9} does. */
    void kill(String id) {
        members.get(id).close();
    }

    /** Waits until the application knows this many instances that it can call. */
    void awaitCallable(int instances) {
        await(node -> node.catalog().services().stream()
                        .mapToInt(it -> node.select(it).entries().size())
                        .sum()
                == instances);
    }

    /** Members open their lifelines only after a burst of joins. Until then, a crash looks like a lost machine. */
    void awaitLifelines() {
        await(node -> members.values().stream()
                .filter(Node::isRunning)
                .allMatch(it -> it.diagnostics().counters().get("lifelines.opened") > 0));
    }

    /** Waits until the application knows that all live members have the same view. */
    void awaitAgreement() {
        await(node -> {
            members.values().stream()
                    .filter(Node::isRunning)
                    .forEach(member -> member.checkNow(node.self().address()));
            return node.members().stream()
                    .filter(it -> it.status().isLive() && !it.id().equals(node.self()))
                    .allMatch(it -> TRUE.equals(
                            node.history().agreement(it.id().address()).isSame()));
        });
    }

    private void await(Predicate<Node> condition) {
        Awaitility.await().atMost(LIMIT).until(() -> condition.test(node()));
    }

    @Override
    public void close() {
        calls.shutdownNow();
        members.values().forEach(Node::close);
        application.close();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({LargeClusterController.class, Doorkeeper.class})
    static class Application {
        @Bean
        InstanceFilter filter() {
            return instance -> !FILTERED_VERSION.equals(instance.getMetadata().get("version"));
        }

        @Bean
        MemoryNetwork network() {
            return new MemoryNetwork();
        }

        @Bean
        NodeStarter starter(MemoryNetwork network) {
            return network::start;
        }
    }
}
