package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.gossip.RoundTrips;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Pings members on behalf of other nodes and forwards the replies. If the target does not reply in
 * time, sends a nack, which shows the requester that its own network works (Lifeguard IV-A).
 */
final class IndirectProbes extends ProtocolPart {
    /**
     * Other nodes can ask this node to ping a member for them. At most this many such requests can
     * be pending, and further ones are rejected.
     */
    static final int CAPACITY = 1024;

    private final Map<Long, Request> requests = new HashMap<>();

    IndirectProbes(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
    }

    /** Pings the target. Rejects the request if the requester or the target is unknown. */
    void handleRequest(Packet packet, Message.PingRequest asked) {
        boolean isKnown = members.getLive(packet.sender()) != null
                && members.get(asked.target().address()) != null;
        if (!isKnown || requests.size() >= CAPACITY) {
            DropReason reason = isKnown ? DropReason.CAPACITY : DropReason.UNKNOWN_MEMBER;
            context.reject(packet.from(), reason);
            return;
        }
        long sequence = context.random().nextLong();
        requests.put(sequence, new Request(packet.sender(), asked.sequence()));
        // If the target has not replied after 80 % of the probe timeout, tell the requester so (a
        // nack) while it is still waiting. Remember the request beyond that, so that a late reply
        // from the target can still be forwarded.
        long timeoutNanos = config.nanos(PROBE_TIMEOUT);
        context.timers().schedule(timeoutNanos * 4 / 5, () -> sendNack(sequence));
        context.timers().schedule(longestProbeNanos(), () -> requests.remove(sequence));
        Message ping = sender.ping(asked.target(), sequence);
        sender.send(TransportKind.UDP, asked.target(), ping);
    }

    /**
     * Returns the longest time that the requester of an indirect probe may wait, assuming that its
     * timeouts are extended to the maximum.
     */
    private long longestProbeNanos() {
        int stretch = Math.max(config.get(HEALTH_CEILING), RoundTrips.MAX_TIMEOUTS);
        return config.nanos(PROBE_TIMEOUT) * stretch * config.get(PROBE_ATTEMPTS);
    }

    void handleAck(long sequence) {
        Request request = requests.remove(sequence);
        if (request != null) {
            Message ack = sender.ack(request.requester, request.sequence);
            sender.send(TransportKind.UDP, request.requester, ack);
        }
    }

    private void sendNack(long sequence) {
        Request request = requests.get(sequence);
        if (request != null) {
            Message nack = new Message.Nack(request.sequence);
            sender.send(TransportKind.UDP, request.requester, nack);
        }
    }

    /**
     * Another node's request to ping a member for it, kept while this node waits for that member's
     * reply.
     *
     * @param sequence the sequence number of the requester's own probe, which the answer must
     *     repeat
     */
    private record Request(NodeId requester, long sequence) {}
}
