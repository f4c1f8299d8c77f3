package io.gossipdiscovery.test.internal;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.PortProbe;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects nodes of one JVM without sockets. Packets arrive in order, and none is lost except
 * between the two sides of a {@linkplain #partition partition}. As on a real network, connections
 * to a closed port are refused, and nodes notice when a node with an open connection closes.
 *
 * <p>Networks are separate: the same address can be used in each. Port 0 takes the next free port
 * from {@link #FIRST_PORT}. Thread-safe.
 *
 * <p>The nodes run in real time, so a test waits for their timeouts.
 */
public final class MemoryNetwork {
    /** Port of the first node that binds port 0. */
    public static final int FIRST_PORT = 7946;

    private static final int LAST_PORT = 65535;

    private final Map<Address, MemoryTransport> bound = new HashMap<>();
    private Set<Address> cutOff = Set.of();

    /** Starts a node on this network, with further seeds beside those in its settings. */
    public Node start(NodeConfig config, SeedSource... moreSeeds) {
        return Node.start(config, List.of(moreSeeds), new InMemory());
    }

    /**
     * The network as a node sees it. Application ports are not simulated, so a port check succeeds
     * as long as the instance's node is running on the same side of the partition.
     */
    private final class InMemory implements Network {
        private volatile @Nullable Address self;

        @Override
        public Transport bind(EventLoopThread loop, InetAddress ip, int port) throws IOException {
            Transport transport = MemoryNetwork.this.bind(loop, ip, port);
            self = Address.of(ip, transport.port());
            return transport;
        }

        @Override
        public void probe(
                PortCheckScheduler.Check check, PortProbe.Threads threads, Consumer<TcpProbe.Result> listener) {
            listener.accept(resultAt(check.node().address()));
        }

        @Override
        public SeedAnswer identify(NodeClient client, Address seed, Address self) {
            return resultAt(seed) == TcpProbe.Result.REFUSED
                    ? SeedAnswer.of(SeedAnswer.Kind.REFUSED, "connection refused")
                    : SeedAnswer.of(SeedAnswer.Kind.NO_REPLY, "no reply");
        }

        private TcpProbe.Result resultAt(Address node) {
            if (at(node).isEmpty()) {
                return TcpProbe.Result.REFUSED;
            }
            return isOpen(Objects.requireNonNull(self), node) ? TcpProbe.Result.ACCEPTED : TcpProbe.Result.NO_REPLY;
        }
    }

    /**
     * Binds a transport to an address of this network. Throws if the port is in use or the address
     * is a wildcard.
     */
    private synchronized Transport bind(EventLoopThread loop, InetAddress ip, int port) throws IOException {
        Address wanted = Address.of(ip, port != 0 ? port : FIRST_PORT);
        if (wanted.isWildcard()) {
            throw new IOException("An in-memory network has no wildcard address");
        }
        while (bound.containsKey(wanted)) {
            if (port != 0 || wanted.port() == LAST_PORT) {
                throw new BindException(wanted + " is already in use in this in-memory network");
            }
            wanted = wanted.withPort(wanted.port() + 1);
        }
        MemoryTransport transport = new MemoryTransport(this, wanted, loop, loop.counters());
        bound.put(wanted, transport);
        return transport;
    }

    /** Drops packets between these addresses and all others. Replaces an earlier partition. */
    public synchronized void partition(Set<Address> oneSide) {
        cutOff = Set.copyOf(oneSide);
    }

    /** Ends the partition. */
    public void heal() {
        partition(Set.of());
    }

    /** Returns whether both addresses are on the same side of the partition. */
    public synchronized boolean isOpen(Address from, Address to) {
        return cutOff.contains(from) == cutOff.contains(to);
    }

    synchronized Optional<MemoryTransport> at(Address address) {
        return Optional.ofNullable(bound.get(address));
    }

    synchronized void unbind(Address address) {
        bound.remove(address);
    }
}
