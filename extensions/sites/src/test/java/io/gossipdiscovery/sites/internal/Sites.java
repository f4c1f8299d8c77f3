package io.gossipdiscovery.sites.internal;

import static io.gossipdiscovery.bridge.internal.runtime.Nodes.await;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.gossipdiscovery.bridge.internal.runtime.Nodes;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Real clusters and links. In most tests, eu imports orders from us. */
final class Sites implements AutoCloseable {
    final String key = newKey();
    private final Path folder;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    Sites(Path folder) {
        this.folder = folder;
    }

    static String newKey() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        return Base64.getEncoder().encodeToString(secret);
    }

    Path file(String... keys) {
        return write(folder.resolve(UUID.randomUUID().toString()), keys);
    }

    static Path write(Path file, String... keys) {
        try {
            Path next = Files.write(file.resolveSibling("next"), List.of(keys));
            return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    <T extends AutoCloseable> T closing(T it) {
        started.push(it);
        return it;
    }

    Nodes cluster() {
        return closing(new Nodes());
    }

    /** Starts the only node of a new cluster. */
    RunningNode node() {
        return cluster().start();
    }

    LinkNode start(RunningNode node, SiteText config) {
        return closing(LinkNode.start(node, config.parse()));
    }

    LinkText link(String site, URI... urls) {
        return LinkText.of(site, file(key)).withUrls(List.of(urls));
    }

    static SiteText us(LinkText link) {
        return SiteText.of("us").withListen("0").withLink(link);
    }

    LinkNode exportOrders(RunningNode node) {
        return start(node, us(link("eu").withExport(List.of("orders"))));
    }

    LinkNode importOrders(RunningNode node, URI... urls) {
        return start(node, SiteText.of("eu").withLink(link("us", urls).withImport(List.of("orders"))));
    }

    static URI url(LinkNode links) {
        return URI.create("http://127.0.0.1:" + links.address().orElseThrow().getPort());
    }

    /** Returns an instance whose address does not exist, so no node may probe it. */
    static Instance instance(String service, int number) {
        return Instance.of(service, service + "-" + number, "192.0.2.1", 8000 + number)
                .withMetadata(Map.of(Instance.PROBE, "false"));
    }

    /** Registers instances, and waits until the node lists them. */
    static void register(RunningNode node, Instance... instances) {
        for (Instance it : instances) {
            node.externalInstances().register(it, ExternalState.ELSEWHERE);
        }
        Instance last = instances[instances.length - 1];
        await().until(() -> Nodes.instances(node, last.service()).contains(last));
    }

    static Optional<Site> site(RunningNode node, String name) {
        return node.catalog().sites().stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
    }

    static void awaitState(RunningNode node, String site, SiteLink.State state) {
        await().until(() -> site(node, site).map(Site::state), Optional.of(state)::equals);
    }

    static void awaitProblem(RunningNode node, String site, String... problems) {
        await().until(() -> site(node, site).map(Site::problems), Optional.of(List.of(problems))::equals);
    }

    static long count(LinkNode links, String counter) {
        return links.counters().get(counter);
    }

    /** Waits until a counter has grown. */
    static void awaitMore(LinkNode links, String counter, int more) {
        long before = count(links, counter);
        await().until(() -> count(links, counter) >= before + more);
    }

    @Override
    public void close() {
        for (AutoCloseable it : started) {
            assertThatCode(it::close).doesNotThrowAnyException();
        }
    }
}
