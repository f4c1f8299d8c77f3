package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.bridge.internal.access.TlsFiles;
import io.gossipdiscovery.bridge.internal.runtime.BackgroundResolver;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Does the I/O of a link node with sockets and the JDK's resolver. */
public final class SocketLinkNetwork implements LinkNetwork, AutoCloseable {
    /** The number of threads for probes. At most one probe per link runs at a time. */
    private static final int THREADS = 4;

    private final EventLoop loop;

    /**
     * The TLS context with the JVM's default trust store. It is used unless mutual TLS is
     * configured.
     */
    private final @Nullable SslContext tls;

    private final @Nullable TlsFiles mutualTls;
    private final BackgroundResolver resolver =
            new BackgroundResolver("gossip-links-names", name -> List.of(InetAddress.getAllByName(name)));
    private final ExecutorService probes = threads("gossip-links-probes");

    public SocketLinkNetwork(EventLoop loop, SiteSettings settings, @Nullable TlsFiles mutualTls) {
        this.mutualTls = mutualTls;
        this.loop = loop;
        boolean needsTls = settings.links().stream()
                .flatMap(it -> it.urls().stream())
                .anyMatch(url -> url.getScheme().equals("https"));
        tls = needsTls ? tls() : null;
    }

    private static SslContext tls() {
        try {
            return SslContextBuilder.forClient().sslProvider(SslProvider.JDK).build();
        } catch (SSLException e) {
            throw new IllegalStateException("Cannot read the trust store of this JVM", e);
        }
    }

    private static ExecutorService threads(String name) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true),
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    @Override
    public void lookUp(String tenant, String host, Consumer<List<InetAddress>> listener) {
        resolver.lookUp(tenant, host, listener);
    }

    @Override
    public void probe(Instance instance, Consumer<TcpProbe.Result> listener) {
        probes.execute(() -> {
            TcpProbe.Result result =
                    TcpProbe.of(instance.host(), instance.port(), instance.secure(), TcpProbe.USUAL_TIMEOUT);
            try {
                loop.execute(() -> listener.accept(result));
            } catch (RejectedExecutionException e) {
                // The link node has been closed, so the result is no longer needed.
            }
        });
    }

    @Override
    public Connection connection(String site, Target target) {
        return mutualTls == null
                ? new LinkConnection(target, loop, tls, null)
                : new LinkConnection(target, loop, mutualTls.client(), site);
    }

    @Override
    public void close() {
        resolver.close();
        probes.shutdownNow();
    }
}
