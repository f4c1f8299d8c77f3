package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.Balancer;
import io.gossipdiscovery.calls.internal.balancer.BalancerEvent;
import io.gossipdiscovery.calls.internal.balancer.CheckRequest;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.internal.report.history.HistoryEntry.Kind;
import io.gossipdiscovery.internal.report.problems.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Connects the load balancer of one service to the node. It reports calls to the node and events such as ejections to
 * the log, and lets the node run the port checks. Thread-safe.
 */
public final class BalancerNodeAdapter {
    private static final Logger log = BackgroundLog.getLogger(BalancerNodeAdapter.class);

    private final NodeLifecycle node;
    private final String service;
    private final Balancer<?> balancer;
    private final LongAdder ejections;
    private final NamedBalancer named;

    /**
     * The node whose diagnostics currently monitor the calls to this service. Restarting the
     * application context creates a new node.
     */
    private final AtomicReference<@Nullable Node> watchedBy = new AtomicReference<>();

    /** The port checks that the node was last told about. */
    private volatile List<CheckRequest> wantedChecks = List.of();

    public BalancerNodeAdapter(NodeLifecycle node, ServiceBalancer instances, ConnectionCheck connection) {
        this.node = node;
        this.service = instances.service();
        this.balancer = instances.balancer();
        this.ejections = instances.ejections;
        this.named = new NamedBalancer(
                service,
                this.balancer,
                (request, startNanos, failure) -> checked(request, startNanos, failure, instances, connection),
                instances::hasFallenBack);
    }

    private boolean checked(
            CheckRequest request,
            long startNanos,
            @Nullable Throwable connectFailure,
            ServiceBalancer instances,
            ConnectionCheck connection) {
        // A failed TLS handshake with one instance can trigger checks of the others. If this
        // instance does not use TLS, a handshake would always fail, so test only the TCP
        // connection.
        boolean needsHandshake =
                request.seen() == ConnectionFailure.TLS && !instances.isPlaintextAmongTls(request.target());
        Optional<ConnectionFailure> failure = Optional.of(request.seen());
        try {
            if (connectFailure != null) {
                failure = ClientExceptions.failureOf(connectFailure);
            } else if (!needsHandshake || connection.acceptsHandshake(request.target())) {
                failure = Optional.empty();
            }
        } finally {
            // Report a result even after an exception. Otherwise, the check would stay urgent and be repeated in a
            // tight loop.
            balancer.checked(request, failure, startNanos, System.nanoTime());
        }
        if (failure.isEmpty()) {
            node.answers().of(service).connected(request.target());
        }
        instances.checked(request.target(), failure.isEmpty());
        update();
        return failure.isEmpty();
    }

    /**
     * Adds the load balancer to the running node if necessary, passes on its requests for port
     * checks, and logs its pending events.
     */
    void update() {
        Node running = node.runningNode().orElse(null);
        if (running != null && watchedBy.get() != running && watchedBy.getAndSet(running) != running) {
            NodeCalls.of(running).add(named);
        }
        List<CheckRequest> wanted = balancer.wantedChecks();
        if (running != null && wanted != wantedChecks) {
            wantedChecks = wanted;
            running.callers().startChecksSoon();
        }
        balancer.takeEvents(it -> add(it, running));
    }

    /** Tells the node where the load balancer has found an instance for a call. */
    void found(Found where) {
        node.runningNode().ifPresent(it -> it.callers().missingServices().add(service, where, Instant.now()));
    }

    private void add(BalancerEvent event, @Nullable Node running) {
        Optional<CatalogEntry> entry = find(event.target());
        String name = entry.map(
                        it -> it.instance().service() + "/" + it.instance().id())
                .orElse(service);
        LoggingEventBuilder line = (event.kind() == BalancerEvent.Kind.OUTLIER_FOUND ? log.atWarn() : log.atInfo())
                .addKeyValue("instance", name);
        if (entry.isPresent()) {
            line = line.addKeyValue("member", entry.get().node());
        }
        switch (event.kind()) {
            case EJECTED -> {
                ejections.increment();
                ConnectionFailure failure = ConnectionFailure.valueOf(event.text());
                line.addKeyValue("failure", failure)
                        .log(
                                "Ejected {} at {}, because {}. It gets calls again as soon as a check can connect to it",
                                name,
                                event.target(),
                                text(failure));
                if (running != null) {
                    entry.ifPresent(it -> ejected(running, it, failure));
                }
            }
            case OUTLIER_FOUND -> {
                String version = entry.map(it -> it.instance().version()).orElse("");
                line.log(
                        "{} at {}{} is an outlier: {}",
                        name,
                        event.target(),
                        version.isEmpty() ? "" : " (version " + version + ")",
                        event.text());
                if (running != null) {
                    entry.ifPresent(it -> addToHistory(running, it, Kind.OUTLIER, event.text()));
                }
            }
            case OUTLIER_CLEARED ->
                line.log("{} at {} is no longer an outlier: {}", name, event.target(), event.text());
        }
    }

    private static String text(ConnectionFailure failure) {
        return switch (failure) {
            case REFUSED -> "the connection was refused, or there is no route to its host";
            case TIMED_OUT -> "the connection timed out";
            case UNKNOWN_HOST -> "its host name is unknown";
            case TLS -> "the TLS handshake failed";
            case BROKEN -> "the connection broke";
        };
    }

    /**
     * Records that the load balancer has ejected an instance. Unless the connection merely timed out, the failure is
     * also reported to the instance's node, which can then warn that it may have registered a wrong address.
     */
    private static void ejected(Node running, CatalogEntry entry, ConnectionFailure failure) {
        addToHistory(running, entry, Kind.EJECTED, failure.name());
        if (failure != ConnectionFailure.TIMED_OUT) {
            running.callers().reportUnreachable(entry.node(), entry.instance());
        }
    }

    private static void addToHistory(Node running, CatalogEntry entry, Kind kind, String detail) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        running.members().stream()
                .filter(it -> it.id().equals(entry.node()))
                .findAny()
                .map(member -> new HistoryEntry(now, kind, member).withDetail(detail))
                .ifPresent(running.history()::add);
    }

    /** Tells the node where the load balancer has found the instance of a call. */
    void found(ServiceInstance instance) {
        found(CalledService.sourceOf(instance, service, node.catalog()));
    }

    /**
     * Finds the catalog entry for an address. Returns empty if the instance has gone, or comes from
     * another registry.
     */
    private Optional<CatalogEntry> find(Target target) {
        return node.catalog().all(service).stream()
                .filter(entry -> Target.of(entry.instance()).equals(target))
                .findFirst();
    }
}
