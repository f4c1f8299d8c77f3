package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The state of each link in each direction: whether packets pass, and how well. */
final class SimLinks {
    private final int size;
    private final BitSet[][] blocked;
    private final BitSet[] rejected;
    private final Map<Long, LinkQuality> exceptions = new HashMap<>(); // never iterated
    private LinkQuality quality;

    SimLinks(int size, LinkQuality quality) {
        this.size = size;
        this.quality = quality;
        this.blocked = new BitSet[TransportKind.values().length][size];
        for (BitSet[] transport : blocked) {
            Arrays.setAll(transport, i -> new BitSet());
        }
        this.rejected = new BitSet[size];
        Arrays.setAll(rejected, i -> new BitSet());
    }

    void setQuality(LinkQuality quality) {
        this.quality = quality;
    }

    void setQuality(int from, int to, LinkQuality exception) {
        exceptions.put(link(from, to), exception);
    }

    LinkQuality quality(int from, int to) {
        return exceptions.isEmpty() ? quality : exceptions.getOrDefault(link(from, to), quality);
    }

    /** Whether some packets pass in both directions. */
    boolean isUsable(int one, int other) {
        return quality(one, other).loss() < 1 && quality(other, one).loss() < 1;
    }

    void isolate(int... nodes) {
        block(others(nodes), setOf(nodes));
        block(setOf(nodes), others(nodes));
    }

    void deafen(int... nodes) {
        block(others(nodes), setOf(nodes));
    }

    void mute(int... nodes) {
        block(setOf(nodes), others(nodes));
    }

    void block(int from, int to) {
        block(TransportKind.UDP, from, to);
        block(TransportKind.TCP, from, to);
    }

    void block(TransportKind transport, int from, int to) {
        blocked[transport.ordinal()][from].set(to);
    }

    private void block(BitSet senders, BitSet receivers) {
        senders.stream().forEach(from -> receivers.stream().forEach(to -> block(from, to)));
    }

    void rejectTcp(int from, int to) {
        rejected[from].set(to);
    }

    boolean isTcpRejected(int from, int to) {
        return rejected[from].get(to);
    }

    void heal() {
        for (BitSet[] transport : blocked) {
            for (BitSet targets : transport) {
                targets.clear();
            }
        }
        for (BitSet targets : rejected) {
            targets.clear();
        }
    }

    /** Whether packets pass in both directions. */
    boolean isOpen(TransportKind transport, int one, int other) {
        return !isBlocked(transport, one, other) && !isBlocked(transport, other, one);
    }

    boolean isBlocked(TransportKind transport, int from, int to) {
        return blocked[transport.ordinal()][from].get(to);
    }

    private BitSet others(int... nodes) {
        BitSet others = new BitSet();
        others.set(0, size);
        others.andNot(setOf(nodes));
        return others;
    }

    private static BitSet setOf(int... nodes) {
        BitSet set = new BitSet();
        for (int node : nodes) {
            set.set(node);
        }
        return set;
    }

    private static long link(int from, int to) {
        return (long) from << 32 | to;
    }
}
