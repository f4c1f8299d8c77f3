package io.gossipdiscovery.system;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.exports.Exporter;
import io.gossipdiscovery.sites.internal.imports.Link;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkCounters;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.gossipdiscovery.sites.internal.link.SiteWeight;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A link node, whose polls travel through the model's DNS and firewall in place of HTTP. */
final class SimLinkNode implements LinkNetwork {
    private static final long TICK_MILLIS = 100;
    private static final long ONE_WAY_MILLIS = 20;

    final NodeProcess process;
    final Duration startedAt;

    private final World world;
    private final List<Link> links;
    private final Exporter exporter;

    SimLinkNode(NodeProcess process, SiteSettings settings) {
        this.process = process;
        world = process.world;
        startedAt = world.now();
        LinkContext context = new LinkContext(
                process,
                settings,
                new SiteWeight(settings.weightFile()),
                process,
                this,
                world.random.split(),
                new LinkCounters());
        List<LinkKeys> keys = settings.links().stream()
                .map(it -> new LinkKeys(settings.name(), it))
                .toList();
        exporter = new Exporter(context, keys);
        links = Link.of(context, keys);
        links.forEach(Link::announce);
        process.watch(exporter::catalogChanged);
        process.every(TICK_MILLIS, () -> {
            exporter.tick(process.nanoTime());
            links.forEach(it -> it.tick(process.nanoTime()));
        });
    }

    /** Returns the URL under which the link nodes of a site listen. */
    static String urlOf(String site) {
        return "http://" + site + ".test:7950";
    }

    /** Announces that the links have stopped, as a link node does before its node leaves. */
    void stop() {
        links.forEach(Link::stop);
    }

    @Override
    public void lookUp(String tenant, String host, Consumer<List<InetAddress>> listener) {
        SimSite site = Objects.requireNonNull(world.names.get(host.replace(".test", "")));
        List<InetAddress> addresses = site.linkNodes.stream()
                .filter(it -> it.process.isAlive() && world.dnsFaults == 0)
                .map(it -> NetUtil.createInetAddressFromIpAddressString(it.process.host))
                .toList();
        process.schedule(1, () -> listener.accept(addresses));
    }

    @Override
    public void probe(Instance instance, Consumer<Result> listener) {
        process.probe(instance.host(), TcpProbe.USUAL_TIMEOUT, listener);
    }

    @Override
    public Connection connection(String linkedSite, LinkNetwork.Target target) {
        String host = target.address().getAddress().getHostAddress();
        SimLinkNode peer = world.sites.values().stream()
                .flatMap(it -> it.linkNodes.stream())
                .filter(it -> it.process.host.equals(host))
                .findAny()
                .orElseThrow();
        return new SimConnection(target, peer);
    }

    private final class SimConnection implements Connection {
        private final LinkNetwork.Target target;
        private final SimLinkNode peer;
        private @Nullable Listener listener;
        private long sentNanos;
        private boolean isReady;

        SimConnection(LinkNetwork.Target target, SimLinkNode peer) {
            this.target = target;
            this.peer = peer;
        }

        @Override
        public LinkNetwork.Target target() {
            return target;
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void send(byte[] message, Listener next) {
            listener = next;
            isReady = false;
            sentNanos = process.nanoTime();
            Result passed = world.firewall.pass(Firewall.Traffic.LINK, process.host, peer.process.host);
            Result result = passed == Result.ACCEPTED ? peer.process.port() : passed;
            if (result == Result.REFUSED) {
                process.schedule(2 * ONE_WAY_MILLIS, () -> fail(PollFailure.REFUSED));
            } else if (result == Result.ACCEPTED) {
                peer.process.schedule(ONE_WAY_MILLIS, () -> handle(message));
            }
        }

        private void handle(byte[] message) {
            try {
                peer.exporter.poll(message).whenComplete(this::reply);
            } catch (HttpStatusException e) {
                reply(null, e);
            }
        }

        private void reply(@Nullable Response answer, @Nullable Throwable error) {
            if (error != null && !(error instanceof HttpStatusException)) {
                world.in(Duration.ZERO, () -> {
                    throw new AssertionError("The exporter has failed", error);
                });
                return;
            }
            Response response =
                    error instanceof HttpStatusException refusal ? refusal.response() : Objects.requireNonNull(answer);
            process.schedule(ONE_WAY_MILLIS, () -> receive(response));
        }

        private void receive(Response response) {
            Listener current = listener;
            if (current != null && !checkTimeout(process.nanoTime())) {
                listener = null;
                isReady = true;
                current.answered(response.status(), response.body(), Duration.ofNanos(process.nanoTime() - sentNanos));
            }
        }

        @Override
        public boolean checkTimeout(long nowNanos) {
            boolean isLate = listener != null && nowNanos - sentNanos > TIMEOUT.toNanos();
            if (isLate) {
                fail(PollFailure.TIMEOUT);
            }
            return isLate;
        }

        private void fail(PollFailure failure) {
            Listener current = listener;
            close();
            if (current != null) {
                current.failed(failure);
            }
        }

        @Override
        public void close() {
            listener = null;
            isReady = false;
        }
    }
}
