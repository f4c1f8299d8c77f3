package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.consul.ConsulApi;
import io.gossipdiscovery.bridge.internal.dns.DnsAnswers;
import io.gossipdiscovery.bridge.internal.dns.DnsServer;
import io.gossipdiscovery.bridge.internal.http.AccessCheck;
import io.gossipdiscovery.bridge.internal.http.ConnectionQuotas;
import io.gossipdiscovery.bridge.internal.http.HttpConnection;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.prometheus.PrometheusApi;
import io.gossipdiscovery.bridge.internal.prometheus.StatusApi;
import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ServerPorts;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.Subscription;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Answers the questions of programs without this library: by DNS, through Consul's API, and with
 * targets for Prometheus. Thread-safe. All ports are served by one daemon thread.
 *
 * <p>The bridge runs in an agent, so the teams that use it need the cluster's key, and a fix in one of its libraries
 * needs a release of ours. A caller with a cache learns of a change no sooner than it would with Consul.
 */
public final class Bridge implements AutoCloseable {
    private static final Logger log = BackgroundLog.getLogger(Bridge.class);

    /** Maximum time that {@link #close} waits for the event loop. */
    private static final long CLOSE_SECONDS = 5;

    private final EventLoopGroup thread;
    private final BridgeContext context;
    private final BridgeSecuritySetup security;
    private final ReadinessTracker readiness;
    private final ConnectionQuotas connections = new ConnectionQuotas(ConnectionQuotas.Limits.standard());
    private final Map<Api, InetSocketAddress> addresses = new EnumMap<>(Api.class);

    /**
     * The listeners and background tasks of the APIs, which are closed together with the bridge.
     */
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    private Bridge(Node node, BridgeConfig config) {
        security = new BridgeSecuritySetup(config);
        thread = ServerPorts.newLoop("gossip-bridge");
        context = new BridgeContext(node, config, thread.next(), new BridgeCounters());
        readiness = new ReadinessTracker(context);
    }

    /**
     * Starts a bridge that serves what the node knows.
     *
     * @throws IllegalArgumentException if the settings are unsafe, a file is wrong or a port is in
     *     use
     */
    public static Bridge start(Node node, BridgeConfig config) {
        Bridge bridge = new Bridge(node, config);
        try {
            bridge.open();
            return bridge;
        } catch (RuntimeException | Error e) {
            bridge.close();
            throw e;
        }
    }

    private void open() {
        context.config().ports().forEach((api, address) -> addresses.put(api, listen(api, address)));
        addresses.forEach((api, address) -> log.info("The bridge serves {} at {}", api, ServerPorts.text(address)));
        security.start();
        context.node().announcer().announce(ProblemKind.BRIDGE_OPEN, security.openProblem());
        BackgroundLog.flush();
    }

    private InetSocketAddress listen(Api api, InetSocketAddress address) {
        return switch (api) {
            case CONSUL -> {
                ConsulApi consul = new ConsulApi(context, this::isReady);
                subscriptions.add(consul.watch());
                yield serveHttp(api, address, consul);
            }

            case DNS -> {
                DnsAnswers answers = new DnsAnswers(context, this::isReady);
                subscriptions.add(answers.watch());
                yield new DnsServer(context, answers, DnsServer.Limits.STANDARD).listen(address);
            }

            case PROMETHEUS -> serveHttp(api, address, Bridge::notFound);
        };
    }

    private static <T> T notFound(Object request) {
        throw new HttpStatusException(404, "This port serves only /prometheus, /metrics and /health.");
    }

    private InetSocketAddress serveHttp(Api api, InetSocketAddress address, RequestHandler routes) {
        RequestHandler handler =
                new StatusApi(context, this::isReady, new PrometheusApi(context.node(), this::isReady, routes));
        AccessCheck accessCheck = security.accessCheck(api);
        return ServerPorts.listen(api, address, context.loop(), channel -> {
            var connection = new HttpConnection(channel, handler, accessCheck, connections, context.counters());
            security.tls().ifPresentOrElse(connection::start, connection::start);
        });
    }

    /** Returns the address at which each API listens. */
    public Map<Api, InetSocketAddress> addresses() {
        return Collections.unmodifiableMap(addresses);
    }

    public boolean isReady() {
        return readiness.isReady();
    }

    public SortedMap<String, Long> counters() {
        return context.counters().snapshot();
    }

    /** Closes the bridge's ports, but not its node, which the caller should close next. */
    @Override
    public void close() {
        security.close();
        subscriptions.forEach(Subscription::close);
        thread.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
