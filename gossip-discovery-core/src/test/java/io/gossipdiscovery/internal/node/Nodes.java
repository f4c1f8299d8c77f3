package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Nodes on loopback, closed after each test. */
public final class Nodes implements AfterEachCallback {
    private final List<GossipDiscovery> nodes = new ArrayList<>();

    /** Starts a node without seeds on any free port. */
    Node start(SwimListener... instruments) {
        return startWith(config -> config, instruments);
    }

    /** Starts a node with another one as its seed. */
    Node start(GossipDiscovery seed, SwimListener... instruments) {
        return startWith(config -> config.seeds(seed.self().address().toString()), instruments);
    }

    Node startWith(UnaryOperator<NodeConfig> differences, SwimListener... instruments) {
        NodeConfig config = NodeConfig.local().cluster("test").bind("127.0.0.1", 0);
        return add(Node.start(differences.apply(config), instruments));
    }

    public <T extends GossipDiscovery> T add(T node) {
        nodes.add(node);
        return node;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        nodes.forEach(GossipDiscovery::close);
        nodes.clear();
    }

    public static Instance instance(String service, String id) {
        return Instance.of(service, id, "127.0.0.1", 8080);
    }

    /** Waits until each node considers exactly these nodes alive. */
    public static void awaitAllKnown(GossipDiscovery... nodes) {
        Set<Address> all =
                Arrays.stream(nodes).map(node -> node.self().address()).collect(Collectors.toSet());
        for (GossipDiscovery node : nodes) {
            await(node + " knows all").until(() -> live(node), all::equals);
        }
    }

    public static void awaitStatus(GossipDiscovery node, Address of, MemberStatus status) {
        await(of + " is " + status).until(() -> member(node, of).map(Member::status), Optional.of(status)::equals);
    }

    /** Waits until the node lists exactly these instance ids for the service. */
    public static void awaitListed(GossipDiscovery node, String service, String... ids) {
        await(service + " has " + List.of(ids)).until(() -> ids(node, service), Set.of(ids)::equals);
    }

    static Set<String> ids(GossipDiscovery node, String service) {
        return node.catalog().all(service).stream()
                .map(CatalogEntry::instance)
                .map(Instance::id)
                .collect(Collectors.toSet());
    }

    public static Optional<Member> member(GossipDiscovery node, Address address) {
        return node.members().stream()
                .filter(m -> m.id().address().equals(address))
                .findAny();
    }

    private static Set<Address> live(GossipDiscovery node) {
        return node.members().stream()
                .filter(member -> member.status().isLive())
                .map(member -> member.id().address())
                .collect(Collectors.toSet());
    }
}
