package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.join.JoinFacts;
import io.gossipdiscovery.internal.join.JoinFacts.Fact;
import io.gossipdiscovery.internal.join.JoinFacts.ReadyNodes;
import io.gossipdiscovery.internal.join.JoinGate;
import io.gossipdiscovery.internal.join.JoinGate.Reason;
import io.gossipdiscovery.internal.join.JoinMonitor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.JoinProperties;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;

/**
 * Delays the readiness of a starting application for as long as the {@link JoinGate} has a reason.
 *
 * <p>This {@link ApplicationRunner} runs first, so later runners can call services. The web server
 * already accepts requests, but Spring Boot reports readiness only after all runners.
 */
public final class StartupJoin implements ApplicationRunner, Ordered, AopInfrastructureBean {

    private static final Logger log = LoggerFactory.getLogger(StartupJoin.class);

    /** A normal join ends within this time after the node's start, so a warning is logged only afterwards. */
    private static final Duration QUIET_TIME = Duration.ofSeconds(5);

    private final CallingNode node;
    private final ConfigurableApplicationContext context;
    private final GossipDiscoveryProperties properties;
    private final List<String> readySeeds;

    private final boolean hasFallback;

    private volatile @Nullable String reasonToWait;
    private volatile boolean isWaiting;
    private volatile boolean isOver;

    public StartupJoin(CallingNode node, GossipDiscoveryProperties properties, ConfigurableApplicationContext context) {
        this.node = node;
        this.context = context;
        this.properties = properties;
        readySeeds = ConfigMapping.readySeeds(properties);

        hasFallback = StringUtils.hasText(properties.loadBalancer().fallback());
    }

    private JoinGate gate() {
        JoinProperties join = properties.join();
        boolean isMigrating = context.getBeanNamesForType(RegistryMerger.class, true, false).length > 0;
        return new JoinGate(
                join.timeout() != null || join.required()
                        ? join.waitingTime()
                        : defaultTimeout(node.isLoopback(), properties),
                join.required(),
                Duration.ZERO.equals(join.timeout()),
                join.startAlone() || hasFallback || isMigrating,
                context.containsBean("servletContext")
                        || context.getEnvironment().containsProperty("local.server.port"));
    }

    /** On loopback, a seed answers at once, and the default ports may belong to other projects. */
    private static Duration defaultTimeout(boolean isLoopback, GossipDiscoveryProperties properties) {
        if (!isLoopback) {
            return JoinProperties.DEFAULT_TIMEOUT;
        }
        return properties.seeds() == null ? Duration.ZERO : InitialViewWaiter.limit(Duration.ZERO);
    }

    /** Returns a message that says why the application is not ready yet, and how to override that. */
    public Optional<String> reasonToWait() {
        return Optional.ofNullable(reasonToWait);
    }

    /**
     * Waits until the application may become ready. Returns early if the node stops or the thread is interrupted.
     *
     * @throws InvalidGossipPropertyException if the join is required and has failed
     * @throws SpringApplication.AbandonedRunException if the application is shutting down, so that no further runner starts
     */
    @Override
    public void run(ApplicationArguments arguments) {
        isWaiting = true;
        node.join().ifPresent(this::await);
        isWaiting = false;
        if (context.isClosed()) {
            log.info("The start ends here, because the application is shutting down");
            RuntimeException abandoned = new SpringApplication.AbandonedRunException(context);
            abandoned.setStackTrace(new StackTraceElement[0]); // the JVM prints it, although nothing has failed
            throw abandoned;
        }
        isOver = true;
    }

    /** Returns whether the start of the application is waiting for other nodes now. */
    public boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether the startup wait for other nodes has finished. */
    public boolean isOver() {
        return isOver;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    private void await(JoinMonitor join) {
        join.beginWait(readySeeds, hasFallback);
        JoinGate gate = gate();
        join.await(new Wait(join, gate), gate.timeout());
    }

    /** Asks the gate after each change, and says why the application waits. */
    private final class Wait implements BooleanSupplier {

        private final JoinMonitor join;
        private final JoinGate gate;
        private final Set<Reason> logged = EnumSet.noneOf(Reason.class);
        private Duration doubtedAt;
        private Duration changedAt;
        private @Nullable Reason last;

        Wait(JoinMonitor join, JoinGate gate) {
            this.join = join;
            this.gate = gate;
            doubtedAt = join.elapsed();
            changedAt = doubtedAt;
        }

        /** Returns whether the wait is over. */
        @Override
        public boolean getAsBoolean() {
            if (!canWait()) {
                return true;
            }
            JoinFacts facts = join.facts();
            Duration now = join.elapsed();
            Reason reason = gate.reasonToWait(facts, now, now.minus(doubtedAt)).orElse(null);
            reasonToWait = reason == null ? null : explain(reason, gate) + tried(facts);
            if (reason == null) {
                logEnd(facts, gate, join.status().hasView(), !logged.isEmpty());
                return true;
            }
            if (reason == Reason.REQUIRED_JOIN_FAILED) {
                throw requiredJoinFailed(facts, gate);
            }
            if (reason == Reason.UNREACHABLE) {
                node.running().ifPresent(it -> it.checkNow(it.self().address())); // asks the peers for a probe
            }
            doubtedAt = reason.castsDoubtOnDns() ? now : doubtedAt;
            changedAt = reason == last ? changedAt : now;
            last = reason;
            boolean isStuck = now.minus(changedAt).toSeconds() >= 1 && now.compareTo(QUIET_TIME) >= 0;
            if (isStuck && reason != Reason.ASKING && logged.add(reason)) {
                log.warn("{}", reasonToWait);
            }
            return false;
        }
    }

    private boolean canWait() {
        return node.running().map(GossipDiscovery::isRunning).orElseGet(node::isRunning) && !context.isClosed();
    }

    private void logEnd(JoinFacts facts, JoinGate gate, boolean hasView, boolean hasWarned) {
        // With ready seeds, the platform may have confirmed that there is nobody to join.
        boolean isFirst =
                facts.readyNodes() == ReadyNodes.NONE || facts.is(Fact.IS_SEED) && !facts.is(Fact.REJECTED) || hasView;
        if (!gate.isWaived() && !facts.is(Fact.JOINED) && !facts.is(Fact.HAS_PEER) && !isFirst) {
            log.warn(
                    "This application continues although no seed has let it join, so {}. It keeps trying. To make such a start fail instead, set gossip.discovery.join.required.{}",
                    facts.is(Fact.SERVES) ? "callers cannot find it" : "it finds no service",
                    tried(facts));
        } else if (hasWarned) {
            log.info("This application no longer waits for other nodes.");
        }
    }

    private String explain(Reason reason, JoinGate gate) {
        Optional<Address> self = node.running().map(it -> it.self().address());
        String clear = "To become ready anyway, clear gossip.discovery.join.ready-seeds.";
        String waive = "To become ready anyway, set gossip.discovery.join.timeout to 0s.";
        String cause = switch (reason) {
            case READY_NODES_NOT_JOINED ->
                "it has joined none of the ready nodes at %s, so they could not call it. Check that they run gossip, that it has their key and cluster name, and that no firewall or NetworkPolicy blocks port %d for UDP or TCP. %s"
                        .formatted(readySeeds, self.map(Address::port).orElse(0), clear);
            case NO_DNS ->
                "none of its seeds has an address, so it cannot tell whether other nodes are ready. Check gossip.discovery.seeds and DNS. "
                        + clear;
            case READY_NODES_UNCERTAIN ->
                "a seed is silent or rejects it, and the answer of DNS that no node is ready may be stale. It waits up to %d s. %s"
                        .formatted(JoinGate.STALE_DNS.toSeconds(), clear);
            case REJECTED ->
                "a seed rejects it. Give both the same cluster name, the same key and compatible releases. A corrected key file needs no restart. "
                        + waive;
            case ASKING -> "it waits for the first answers of DNS and of its seeds.";
            case NO_SEED ->
                "no seed has let it join, and it is no seed itself. Start a seed, or correct gossip.discovery.seeds and gossip.discovery.cluster. A load balancer must lead a seed to itself before that seed is ready. To become ready without a seed, set gossip.discovery.join.start-alone to true.";
            case UNREACHABLE ->
                "the other nodes cannot reach it at %s. Behind NAT, set gossip.discovery.advertise.address and port. Otherwise, open that port for UDP and TCP. %s"
                        .formatted(self.orElse(null), waive);
            case NOT_JOINED, REQUIRED_JOIN_FAILED ->
                "it has not joined its cluster yet. It waits up to %d s. To change that, set gossip.discovery.join.timeout."
                        .formatted(gate.timeout().toSeconds());
        };
        return "This application is not ready, because " + cause;
    }

    private static String tried(JoinFacts facts) {
        return facts.tried().isEmpty() ? "" : " Tried: " + String.join(", ", facts.tried());
    }

    private RuntimeException requiredJoinFailed(JoinFacts facts, JoinGate gate) {
        return new InvalidGossipPropertyException(
                "gossip.discovery.join.required",
                "is true, but this node has not joined the cluster '%s' within %d ms.%s"
                        .formatted(node.cluster(), gate.timeout().toMillis(), tried(facts)),
                "Start one of these seeds, or correct gossip.discovery.seeds. All nodes need the same gossip.discovery.cluster and key, and the ports of members must be open for UDP and TCP. If other nodes start later, increase gossip.discovery.join.timeout.");
    }
}
