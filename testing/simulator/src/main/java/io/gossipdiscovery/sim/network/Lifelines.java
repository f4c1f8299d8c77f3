package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimLoop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All open lifelines. The machine at the other end closes them when its process ends. If the link
 * is blocked or the machine is down, the node that opened a lifeline notices nothing.
 */
public final class Lifelines {
    /** Time until a connection attempt without an answer fails. */
    private static final long CONNECT_TIMEOUT_NANOS = 2_000_000_000L;

    private final SimLoop loop;
    private final SimNetwork network;
    private final List<? extends Host> hosts;
    private final Map<Long, Lifeline> byLink = new LinkedHashMap<>();

    Lifelines(SimLoop loop, SimNetwork network, List<? extends Host> hosts) {
        this.loop = loop;
        this.network = network;
        this.hosts = hosts;
    }

    /** Number of open lifelines that a node has opened. */
    public int countFrom(int node) {
        int count = 0;
        for (Lifeline line : byLink.values()) {
            count += line.from() == node ? 1 : 0;
        }
        return count;
    }

    public void open(int from, Address address) {
        int to = SimAddresses.node(address, hosts.size());
        if (to == SimAddresses.UNKNOWN) {
            return;
        }
        Lifeline line =
                new Lifeline(from, hosts.get(from).process(), to, hosts.get(to).process());
        byLink.put(link(from, to), line);
        boolean isConnectable = network.isConnectable(from, to);
        if (isConnectable && network.isRefused(from, to)) {
            breakIn(line, network.delay(from, to) + network.delay(to, from));
        } else if (!isConnectable || !hosts.get(to).isAlive()) {
            breakIn(line, CONNECT_TIMEOUT_NANOS);
        }
    }

    public void close(int from, Address address) {
        byLink.remove(link(from, SimAddresses.node(address, hosts.size())));
    }

    /** Removes a lifeline. Returns false if it was closed or replaced before. */
    public boolean remove(Lifeline line) {
        return byLink.remove(link(line.from(), line.to()), line);
    }

    /** Breaks all lifelines, like a router that forgets idle connections. */
    void breakAll() {
        for (Lifeline line : List.copyOf(byLink.values())) {
            breakIn(line, network.delay(line.to(), line.from()));
        }
    }

    /** The process of a node has ended, and with it all its connections. */
    public void processEnded(int node) {
        Host host = hosts.get(node);
        for (Lifeline line : List.copyOf(byLink.values())) {
            if (line.from() == node) {
                remove(line);
            } else if (line.to() == node && line.toProcess() == host.process()) {
                if (host.refusesConnections() && network.isConnectable(line.from(), node)) {
                    breakIn(line, network.delay(node, line.from()));
                } else {
                    remove(line); // the other end does not notice
                }
            }
        }
    }

    private void breakIn(Lifeline line, long delayNanos) {
        loop.in(delayNanos, () -> {
            if (line.equals(find(line))) {
                hosts.get(line.from()).lifelineBroken(line);
            }
        });
    }

    private @Nullable Lifeline find(Lifeline line) {
        return byLink.get(link(line.from(), line.to()));
    }

    private static long link(int from, int to) {
        return (long) from << 32 | to;
    }
}
