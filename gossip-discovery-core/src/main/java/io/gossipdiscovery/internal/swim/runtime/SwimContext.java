package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Address;
import java.util.random.RandomGenerator;

/**
 * The objects that all parts of the protocol share. Each node has one instance.
 *
 * @param wireVersions the versions of the wire format that this node speaks
 * @param timers the current time, and scheduled actions
 * @param random the only source of randomness
 * @param outbox sends packets
 * @param listeners are told what the protocol does
 */
public record SwimContext(
        NodeConfig config,
        WireVersions wireVersions,
        RecordHints hints,
        Timers timers,
        RandomGenerator random,
        Outbox outbox,
        Listeners listeners) {

    /** Nanoseconds since the node started, without pauses of the process. */
    public long now() {
        return timers.now();
    }

    /** Tells the listeners that a packet or a rumor was dropped. */
    public void reject(Address from, DropReason reason) {
        listeners.notify(l -> l.packetRejected(from, reason));
    }

    /**
     * Returns a random duration between 75 and 125 % of the given one, so that nodes that started
     * together do not act at the same time.
     */
    public long withJitter(long nanos) {
        return nanos * 3 / 4 + random.nextLong(nanos / 2);
    }
}
