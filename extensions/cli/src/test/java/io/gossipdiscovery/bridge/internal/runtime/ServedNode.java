package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.http.AccessCheck;
import io.gossipdiscovery.bridge.internal.http.ConnectionQuotas;
import io.gossipdiscovery.bridge.internal.http.HttpConnection;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A real node and an event loop, for a test of one part of a bridge. */
public final class ServedNode implements AutoCloseable {
    public static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public final Node node =
            Node.start(NodeConfig.local().cluster("test-" + UUID.randomUUID()).bind("127.0.0.1", 0));
    public final AtomicBoolean isReady = new AtomicBoolean(true);

    @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement
    private final EventLoopGroup thread = new io.netty.channel.nio.NioEventLoopGroup(1);

    public final BridgeContext context =
            new BridgeContext(node, BridgeConfigs.of(), thread.next(), new BridgeCounters());
    private InetSocketAddress http;

    public InetSocketAddress serve(RequestHandler handler) {
        ConnectionQuotas all = new ConnectionQuotas(ConnectionQuotas.Limits.standard());
        http = ServerPorts.listen(
                Api.CONSUL,
                ANY_PORT,
                context.loop(),
                it -> new HttpConnection(it, handler, AccessCheck.OPEN, all, context.counters()).start());
        return http;
    }

    public CompletableFuture<HttpResponse<String>> send(String method, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + ServerPorts.text(http) + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(30, TimeUnit.SECONDS);
    }

    public HttpResponse<String> get(String path) {
        return send("GET", path).join();
    }

    /** Returns when the catalog has the instances. */
    public void register(Instance... instances) {
        node.replace(List.of(), List.of(instances));
        for (Instance instance : instances) {
            await(() -> node.catalog().all(instance.service()).stream()
                    .anyMatch(it -> it.instance().equals(instance)));
        }
    }

    /** Checks a condition at each change of the catalog. */
    public void await(BooleanSupplier condition) {
        CompletableFuture<Void> isMet = new CompletableFuture<>();
        Subscription watcher = node.watch(any -> {
            if (condition.getAsBoolean()) {
                isMet.complete(null);
            }
        });
        isMet.orTimeout(30, TimeUnit.SECONDS).join();
        watcher.close();
    }

    public long count(String name) {
        return context.counters().snapshot().get(name);
    }

    @Override
    public void close() {
        node.close();
        thread.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
