package io.gossipdiscovery.spring.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.config.BindConfig;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.spi.node.NodeReports;
import io.gossipdiscovery.spring.internal.network.BindMapping;
import io.gossipdiscovery.spring.internal.node.FirstView;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.SmartLifecycle;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Starts and stops the node with the application context.
 *
 * <p>Each start creates a new {@link GossipDiscovery}, because a node that has left cannot rejoin.
 * Other beans therefore keep a reference to this object instead. The node starts before all other
 * beans and stops after them. If a bean looks up a service while it is being created, the node
 * starts even earlier. Thread-safe. Reading takes no lock.
 */
public final class GossipNode implements SmartLifecycle, AutoCloseable {
    /**
     * A very low lifecycle phase, so that the node starts before other beans and stops after them.
     */
    public static final int PHASE = Integer.MIN_VALUE + 1024;

    private static final Logger log = LoggerFactory.getLogger(GossipNode.class);

    /** Extra time beyond {@code shutdown.grace} that {@link #stop} waits for the node to leave. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private final GossipConfig config;
    private final Duration grace;
    private final Duration joinTimeout;
    private final Function<GossipConfig, GossipDiscovery> starter;
    private volatile @Nullable GossipDiscovery latest;
    private volatile boolean running;
    private volatile @Nullable FirstView firstView;
    private volatile boolean isClosed;

    /**
     * Creates a node that uses the real network and joins through the seeds in {@code config}.
     *
     * @param grace maximum time for the last events and the leave message at shutdown
     */
    public GossipNode(GossipConfig config, Duration grace) {
        this(config, grace, GossipDiscovery::start);
    }

    /**
     * Creates a node that starts in another way, for example with more seeds.
     *
     * @param grace maximum time for the last events and the leave message at shutdown
     * @param starter starts a node with the settings that it gets, at each start of the context
     */
    public GossipNode(
            GossipConfig config, Duration grace, Function<GossipConfig, GossipDiscovery> starter) {
        this(config, grace, Duration.ZERO, starter);
    }

    /**
     * Creates a node whose first look-ups wait longer for other nodes.
     *
     * @param grace maximum time for the last events and the leave message at shutdown
     * @param joinTimeout how long after each start {@link #awaitCatalog} waits, if that is more
     *     than 2 s
     * @param starter starts a node with the settings that it gets, at each start of the context
     */
    public GossipNode(
            GossipConfig config,
            Duration grace,
            Duration joinTimeout,
            Function<GossipConfig, GossipDiscovery> starter) {
        this.joinTimeout = joinTimeout;
        this.config = config;
        this.grace = grace;
        this.starter = starter;
    }

    /** Returns the settings of the node. */
    public GossipConfig config() {
        return config;
    }

    /**
     * Returns the running node. Starts it if it has never run, so that a bean can use it while it
     * is being created.
     *
     * @throws IllegalStateException if the node has stopped
     * @throws StartFailedException if this call starts the node, and it cannot listen
     */
    public GossipDiscovery discovery() {
        startedView();
        return running().orElseThrow(() -> new IllegalStateException("The node is not running"));
    }

    /** Returns the running node, or empty if it is not running. */
    public Optional<GossipDiscovery> running() {
        return running ? Optional.ofNullable(latest) : Optional.empty();
    }

    /** Returns the services that the node knows, or last knew if it has stopped. */
    public Catalog catalog() {
        GossipDiscovery node = latest;
        return node == null ? NodeReports.EMPTY_CATALOG : node.catalog();
    }

    /**
     * Returns the same as {@link #catalog}, but not before the node has its first view of the
     * cluster. Starts the node if it has never run.
     *
     * <p>Blocks at most until the longer of 2 s and the join timeout has passed since the node's
     * start, or 5 s if a peer has answered by then. Never blocks an event loop of Reactor or Netty.
     * Logs a warning once if it returns without a view.
     *
     * @throws StartFailedException if this call starts the node, and it cannot listen
     */
    public Catalog awaitCatalog() {
        return awaitView(null);
    }

    /**
     * Does the same as {@link #awaitCatalog()} for the look-up of one service, which the warning
     * names.
     *
     * @throws StartFailedException if this call starts the node, and it cannot listen
     */
    public Catalog awaitCatalog(String service) {
        return awaitView(service);
    }

    /** Returns the time since the node last started, or zero if it has never run. */
    public Duration timeSinceStart() {
        FirstView view = firstView;
        return view == null ? Duration.ZERO : view.elapsed();
    }

    private Catalog awaitView(@Nullable String service) {
        FirstView view = startedView();
        if (view != null) {
            view.await(service);
        }
        return catalog();
    }

    private @Nullable FirstView startedView() {
        if (firstView == null) {
            startIfNew();
        }
        return firstView;
    }

    /**
     * Returns whether {@link #awaitCatalog} returns without blocking. That is false until the node
     * has started.
     *
     * @param service the service to look up, or null for all services
     */
    public boolean isCatalogReady(@Nullable String service) {
        FirstView view = firstView;
        return view == null ? isClosed : view.isReady(service);
    }

    private synchronized void startIfNew() {
        if (latest == null && !isClosed) {
            start();
        }
    }

    /** Binds the port and returns. The node joins the cluster in the background. */
    @Override
    public synchronized void start() {
        if (!running) {
            GossipDiscovery node = startNode();
            latest = node;
            running = true;
            firstView = new FirstView(node, joinTimeout);
        }
    }

    /**
     * Tells other nodes that this node is leaving, then closes it. Waits at most {@code
     * shutdown.grace} plus 1 s.
     */
    @Override
    public synchronized void stop() {
        GossipDiscovery node = latest;
        if (!running || node == null) {
            return;
        }
        running = false;
        try {
            node.leave(grace).get(grace.plus(SLACK).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.debug("The node closes without telling other nodes", e);
        } finally {
            node.close();
        }
    }

    /** Closes the node without sending a leave message. Does nothing after {@link #stop}. */
    @Override
    public synchronized void close() {
        isClosed = true;
        GossipDiscovery node = latest;
        if (running && node != null) {
            running = false;
            node.close();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /**
     * Returns false, so the node keeps running while Spring pauses the application context.
     * Otherwise every pause would make the node leave the cluster and join again.
     */
    // No @Override, because Spring Framework 6 has no pause.
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    private GossipDiscovery startNode() {
        try {
            return startNode(config);
        } catch (StartFailedException e) {
            if (!areDefaultPortsTaken(e)) {
                throw e;
            }
            GossipDiscovery node = startNode(config.bind(config.bind().withPorts(0, 0)));
            log.info(
                    "Ports {} to {} are in use. This node listens on {} and finds other nodes"
                            + " through these ports. Set gossip.discovery.bind.port to choose a"
                            + " port.",
                    BindMapping.FIRST_PORT,
                    BindMapping.LAST_PORT,
                    node.self().address());
            return node;
        }
    }

    private GossipDiscovery startNode(GossipConfig config) {
        GossipDiscovery node = starter.apply(config);
        node.diagnostics().addSetting("spring-boot", SpringBootVersion.getVersion());
        return node;
    }

    /**
     * Returns whether to fall back to a random port because all default ports are in use. Returns
     * false if {@code advertise.port} is set, because a port mapping would not reach a random port.
     */
    private boolean areDefaultPortsTaken(StartFailedException e) {
        BindConfig bind = config.bind();
        return e.reason() == StartFailedException.Reason.PORT_TAKEN
                && bind.firstPort() == BindMapping.FIRST_PORT
                && bind.lastPort() == BindMapping.LAST_PORT
                && bind.advertisedPort() == 0;
    }
}
