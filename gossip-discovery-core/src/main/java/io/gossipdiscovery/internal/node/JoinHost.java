package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.join.JoinMonitor;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects the monitor of the join to a node and its network. */
final class JoinHost implements JoinMonitor.Host {
    private final Node node;

    /** Created for the first walk, which most nodes never need. Only one walk runs at a time. */
    private volatile @Nullable NodeClient client;

    JoinHost(Node node) {
        this.node = node;
    }

    @Override
    public List<Member> members() {
        return node.members();
    }

    @Override
    public List<Instance> registered() {
        return node.registered();
    }

    @Override
    public boolean isLive(Address member) {
        return node.view.member(member).filter(it -> it.status().isLive()).isPresent();
    }

    @Override
    public boolean isUnreached() {
        return node.view.isUnreached();
    }

    @Override
    public void seedsFound(List<Address> seeds) {
        if (!node.addressChoice.reconsider(seeds, false)) { // after a restart, the seeds are looked up again
            List<Address> reachable = seeds.stream().filter(node.bind::reaches).toList();
            node.supervisor.command((swim, now) -> swim.setSeeds(now, reachable));
        }
    }

    @Override
    public boolean isOwn(Address address) {
        Address self = node.self().address();
        return address.equals(self)
                || (address.port() == self.port() && !self.isLoopback() && OwnAddresses.has(address));
    }

    @Override
    public List<Address> lookUp(String seed) {
        return Seeds.lookUp(node.config().seeds(seed));
    }

    @Override
    public SeedAnswer ask(Address seed) {
        NodeClient asker =
                Objects.requireNonNullElseGet(client, () -> new NodeClient(node.config(), node.cipher::keys));
        client = asker;
        return node.network.identify(asker, seed, node.self().address());
    }
}
