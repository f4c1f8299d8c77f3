package io.gossipdiscovery.sites.internal;

import io.gossipdiscovery.bridge.internal.access.TlsFiles;
import io.gossipdiscovery.bridge.internal.http.AccessCheck;
import io.gossipdiscovery.bridge.internal.http.ConnectionQuotas;
import io.gossipdiscovery.bridge.internal.http.HttpConnection;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ServerPorts;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sites.internal.exports.Exporter;
import io.gossipdiscovery.sites.internal.imports.Link;
import io.gossipdiscovery.sites.internal.imports.SocketLinkNetwork;
import io.gossipdiscovery.sites.internal.link.ClusterNode;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkCounters;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.Scheduler;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.gossipdiscovery.sites.internal.link.SiteWeight;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Makes a node a link node, which exports services to other sites and imports theirs. Every node of
 * the cluster can then read the state of these links from {@code catalog().sites()}.
 *
 * <p>Thread-safe. All links run on one daemon thread. Other daemon threads read the key files and
 * look names up.
 */
public final class LinkNode implements AutoCloseable {
    private static final Logger log = BackgroundLog.getLogger(LinkNode.class);

    /** The interval at which the state of each link is updated. */
    private static final long TICK_MILLIS = 100;

    /** The interval at which the key files are checked for changes. */
    private static final long RELOAD_SECONDS = 1;

    /** Maximum time that {@link #close} waits for the event loop. */
    private static final long CLOSE_SECONDS = 5;

    /**
     * Maximum number of connections to the link port. At the limit, the oldest connection of the
     * client with the most connections is closed.
     */
    private static final int MAX_CONNECTIONS = 2048;

    private final EventLoopGroup thread = ServerPorts.newLoop("gossip-links");
    private final ScheduledExecutorService fileReader =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("gossip-links-files", true));
    private final EventLoop loop = thread.next();
    private final RunningNode node;
    private final SocketLinkNetwork network;
    private final @Nullable TlsFiles tls;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final LinkContext context;

    private volatile List<Link> links = List.of();
    private volatile @Nullable InetSocketAddress address;
    private volatile @Nullable Subscription watch;

    private LinkNode(RunningNode node, SiteSettings config, SiteWeight weight, @Nullable TlsFiles tls) {
        this.tls = tls;
        this.node = node;
        network = new SocketLinkNetwork(loop, config, tls);
        context = new LinkContext(
                ClusterNode.of(node),
                config,
                weight,
                Scheduler.of(loop),
                network,
                new SecureRandom(),
                new LinkCounters());
    }

    /**
     * Starts the links, and returns when the port is open. Does not wait for another site.
     *
     * @throws IllegalArgumentException if a key file is wrong or the port is in use
     * @throws IllegalStateException if the node has left or is closed
     */
    public static LinkNode start(RunningNode node, SiteSettings config) {
        List<LinkKeys> keys =
                LinkKeys.readAll(config, node.diagnostics().config().security());
        TlsFiles tls = config.tls()
                .map(it -> new TlsFiles("--site-tls-", it.certificate(), it.key(), Optional.of(it.authorities())))
                .orElse(null);
        LinkNode links = new LinkNode(node, config, new SiteWeight(config.weightFile()), tls);
        try {
            links.open(keys);
            return links;
        } catch (RuntimeException | Error e) {
            links.close();
            throw e;
        }
    }

    private void open(List<LinkKeys> keys) {
        context.config().listen().ifPresent(it -> listen(it, new Exporter(context, keys)));
        links = Link.of(context, keys);
        links.forEach(Link::announce);
        eachTick(() -> links.forEach(link -> link.tick(System.nanoTime())));
        fileReader.scheduleWithFixedDelay(
                ThreadFailureGuard.task(() -> reload(keys)), RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
    }

    private void reload(List<LinkKeys> keys) {
        keys.forEach(it -> it.reload(node.diagnostics().config().security(), keys));
        context.weight().reload();
        if (tls != null && tls.reload()) {
            // The TLS files have changed, so close the open TLS connections. They are long-lived,
            // and could otherwise keep using a certificate that is no longer trusted.
            loop.execute(() -> ServerPorts.channelsOf(loop).stream()
                    .filter(it -> it.pipeline().get(SslHandler.class) != null)
                    .forEach(Channel::close));
        }
    }

    private void listen(InetSocketAddress wanted, Exporter exporter) {
        ConnectionQuotas connections = new ConnectionQuotas(limits());
        BridgeCounters counters = context.counters().http();
        ChannelFuture bind = ServerPorts.bind(wanted, loop, it -> {
            var connection = new HttpConnection(it, exporter, AccessCheck.KEY_IN_BODY, connections, counters);
            if (tls == null) {
                connection.start();
            } else {
                connection.start(tls.server());
            }
        });
        InetSocketAddress bound = ServerPorts.await("The link node", "site-listen", wanted, bind);
        address = bound;
        watch = node.watch(node::catalog, any -> exporter.catalogChanged(), loop);
        eachTick(() -> exporter.tick(System.nanoTime()));
        log.info("The site {} listens for other sites at {}", context.config().name(), ServerPorts.text(bound));
    }

    private static ConnectionQuotas.Limits limits() {
        ConnectionQuotas.Limits usual = ConnectionQuotas.Limits.standard();
        return new ConnectionQuotas.Limits(
                Math.min(MAX_CONNECTIONS, usual.connections()),
                usual.strangers(),
                usual.unsentBytes(),
                usual.requestTime(),
                usual.answerTime(),
                Duration.ofSeconds(75)); // The idle timeout exceeds that of most load balancers.
    }

    private void eachTick(Runnable task) {
        loop.scheduleWithFixedDelay(ThreadFailureGuard.task(task), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the address that other sites poll, or empty if this node does not listen. */
    public Optional<InetSocketAddress> address() {
        return Optional.ofNullable(address);
    }

    /** Returns the counts of polls and of refused input, keyed by counter name. */
    public SortedMap<String, Long> counters() {
        return context.counters().snapshot();
    }

    /**
     * Closes the port, and announces that the links are disconnected. Instances imported from other
     * sites are not removed, so they stay in the cluster after this node stops. A second call does
     * nothing.
     */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        Optional.ofNullable(watch).ifPresent(Subscription::close);
        // Let the file reader finish instead of interrupting it. An interrupted read would be
        // reported as an unreadable key file.
        fileReader.shutdown();
        loop.submit(() -> links.forEach(Link::stop)).awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        thread.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        network.close();
    }
}
