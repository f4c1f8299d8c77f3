package io.gossipdiscovery.spring.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.config.BindConfig;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.node.Network;
import io.gossipdiscovery.node.StartFailedException;
import io.gossipdiscovery.seeds.SeedSource;
import io.gossipdiscovery.seeds.Seeds;
import io.gossipdiscovery.spring.network.BindMapping;
import io.gossipdiscovery.swim.runtime.SwimListener;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.SmartLifecycle;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Starts and stops the node with the application context.
 *
 * <p>Each start creates a new {@link GossipDiscovery}, because a node that has left cannot rejoin.
 * Other beans therefore keep a reference to this object instead. The node starts before all other
 * beans and stops after them. Thread-safe. Reading takes no lock.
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
    private final Network network;
    private final Seeds seeds;
    private final Duration grace;
    private final SwimListener[] listeners;
    private volatile @Nullable GossipDiscovery latest;
    private volatile boolean running;

    /**
     * Creates a node that uses the real network and joins through the seeds in {@code config}.
     *
     * @param grace maximum time for the last events and the leave message at shutdown
     */
    public GossipNode(GossipConfig config, Duration grace, List<SwimListener> listeners) {
        this(config, Network.SOCKETS, List.of(), grace, listeners);
    }

    /**
     * Creates a node. {@link #start} starts it.
     *
     * @param sources additional seeds
     * @param grace maximum time for the last events and the leave message
     * @param listeners callbacks on the network thread, which must not block
     */
    public GossipNode(
            GossipConfig config,
            Network network,
            List<SeedSource> sources,
            Duration grace,
            List<SwimListener> listeners) {
        this.config = config;
        this.network = network;
        this.seeds =
                new Seeds(
                        Stream.concat(config.seeds().stream().map(Seeds::parse), sources.stream())
                                .toList());
        this.grace = grace;
        this.listeners = listeners.toArray(new SwimListener[0]);
    }

    public GossipConfig config() {
        return config;
    }

    /** Returns the maximum time for the last events and the leave message at shutdown. */
    public Duration grace() {
        return grace;
    }

    public Seeds seeds() {
        return seeds;
    }

    /**
     * Returns the running node.
     *
     * @throws IllegalStateException if the node is not running
     */
    public GossipDiscovery discovery() {
        return running().orElseThrow(() -> new IllegalStateException("The node is not running"));
    }

    /** Returns the running node, or empty if it is not running. */
    public Optional<GossipDiscovery> running() {
        return running ? Optional.ofNullable(latest) : Optional.empty();
    }

    /** Returns the services that the node knows, or last knew if it has stopped. */
    public Catalog catalog() {
        GossipDiscovery node = latest;
        return node == null ? Catalog.EMPTY : node.catalog();
    }

    /** Binds the port and returns. The node joins the cluster in the background. */
    @Override
    public synchronized void start() {
        if (!running) {
            latest = startNode();
            running = true;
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
    @Override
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
        GossipDiscovery node = GossipDiscovery.start(config, seeds, network, listeners);
        node.addFact("spring-boot", SpringBootVersion.getVersion());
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
