package io.gossipdiscovery.test.internal;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.internal.transport.Counters.Count;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.TransportListener;
import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects one node to a {@link MemoryNetwork}. As with sockets, delivery is asynchronous: each
 * packet is copied, and passed to the listener in a separate task on the receiving node's event
 * loop.
 */
final class MemoryTransport implements Transport {
    private final MemoryNetwork network;
    private final Address address;
    private final Executor loop;
    private final Counters counters;
    private final List<Consumer<TransportListener>> early = new ArrayList<>(); // used on the event loop
    private @Nullable TransportListener listener;

    /**
     * Nodes with a lifeline to this one: an idle connection whose end tells them that this node has
     * stopped. Null if this transport is closed. Guarded by this.
     */
    private @Nullable Set<MemoryTransport> watchers = new HashSet<>();

    MemoryTransport(MemoryNetwork network, Address address, Executor loop, Counters counters) {
        this.network = network;
        this.address = address;
        this.loop = loop;
        this.counters = counters;
    }

    @Override
    public int port() {
        return address.port();
    }

    @Override
    public void open(TransportListener listener) {
        this.listener = listener;
        early.forEach(this::arrive); // deliver what arrived before open()
        early.clear();
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        int bytes = packet.remaining();
        counters.add(Count.UDP_SENT, 1);
        counters.add(Count.UDP_BYTES_SENT, bytes);
        reachable(to).ifPresent(other -> other.deliver(TransportKind.UDP, address, copy(packet)));
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        if (!network.isOpen(address, to)) {
            counters.add(Count.TCP_FAILED, 1);
            return;
        }
        Optional<MemoryTransport> other = network.at(to);
        if (other.isPresent()) {
            counters.add(Count.TCP_SENT, 1);
            counters.add(Count.TCP_BYTES_SENT, packet.remaining());
            other.get().deliver(TransportKind.TCP, address, copy(packet));
            arrive(listener -> listener.tcpChanged(to, TcpOutcome.ACCEPTED));
        } else {
            counters.add(Count.TCP_FAILED, 1);
            arrive(listener -> listener.tcpChanged(to, TcpOutcome.REFUSED));
        }
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        Optional<MemoryTransport> other = reachable(to).filter(target -> target.addWatcher(this));
        if (other.isPresent()) {
            counters.add(Count.LIFELINES_OPENED, 1);
            other.get().deliver(TransportKind.TCP, address, copy(packet));
        } else {
            arrive(listener -> listener.tcpChanged(to, TcpOutcome.LIFELINE_BROKEN));
        }
    }

    @Override
    public void closeLifeline(Address to) {
        network.at(to).ifPresent(target -> target.removeWatcher(this));
    }

    @Override
    public void flush() {} // packets are sent at once

    @Override
    public void close() {
        network.unbind(address);
        Set<MemoryTransport> told;
        synchronized (this) {
            told = watchers;
            watchers = null;
        }
        if (told == null) {
            return;
        }
        told.stream()
                .filter(watcher -> network.isOpen(address, watcher.address))
                .forEach(this::tellBroken);
    }

    private void tellBroken(MemoryTransport watcher) {
        watcher.later(() -> {
            watcher.counters.add(Count.LIFELINES_BROKEN, 1);
            watcher.take(listener -> listener.tcpChanged(address, TcpOutcome.LIFELINE_BROKEN));
        });
    }

    /**
     * Records that another node has opened a lifeline to this one, which is an idle connection that
     * reveals a crash. Returns false if this transport is closed.
     */
    private synchronized boolean addWatcher(MemoryTransport watcher) {
        if (watchers != null) {
            watchers.add(watcher);
        }
        return watchers != null;
    }

    private synchronized void removeWatcher(MemoryTransport watcher) {
        if (watchers != null) {
            watchers.remove(watcher);
        }
    }

    private Optional<MemoryTransport> reachable(Address to) {
        return network.isOpen(address, to) ? network.at(to) : Optional.empty();
    }

    private void deliver(TransportKind kind, Address from, ByteBuffer packet) {
        boolean isUdp = kind == TransportKind.UDP;
        int bytes = packet.remaining();
        later(() -> {
            counters.add(isUdp ? Count.UDP_RECEIVED : Count.TCP_RECEIVED, 1);
            counters.add(isUdp ? Count.UDP_BYTES_RECEIVED : Count.TCP_BYTES_RECEIVED, bytes);
            take(listener -> listener.packetReceived(kind, from, packet));
        });
    }

    private void arrive(Consumer<TransportListener> arrival) {
        later(() -> take(arrival));
    }

    private void take(Consumer<TransportListener> arrival) {
        if (listener != null) {
            arrival.accept(listener);
        } else {
            early.add(arrival);
        }
    }

    private void later(Runnable action) {
        try {
            loop.execute(action);
        } catch (RejectedExecutionException e) {
            // the receiver is closed, so the packet is lost
        }
    }

    private static ByteBuffer copy(ByteBuffer packet) {
        return ByteBuffer.allocate(packet.remaining()).put(packet.duplicate()).flip();
    }
}
