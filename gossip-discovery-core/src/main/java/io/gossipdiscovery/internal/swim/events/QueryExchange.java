package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Implements the queries that applications send to each other with {@code Messaging.query}. An
 * outgoing query is resent until all recipients have responded or stopped, or until its timeout
 * expires. An incoming query is passed to the local application, whose response is sent back.
 */
public final class QueryExchange extends ProtocolPart {
    /** Maximum number of packets sent in one burst, to avoid overflowing the socket buffer. */
    private static final int PACKETS_PER_ROUND = 64;

    private static final long ROUND_NANOS = 1_000_000;

    /**
     * Minimum delay before a query is resent to the members that have not responded. It doubles
     * with each retry, up to a limit.
     */
    private static final long RETRY_NANOS = 200_000_000;

    private static final int MAX_BACKOFF = 4;

    private final Map<Long, Asked> asked = new LinkedHashMap<>();
    private final ReceivedQueries received = new ReceivedQueries();

    QueryExchange(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
    }

    public void query(Message.Query query, Collection<NodeId> receivers, long timeoutNanos) {
        Asked asking = new Asked(query, receivers, context.now() + timeoutNanos);
        asked.put(query.sequence(), asking);
        NodeId self = members.self().id();
        if (asking.missing.contains(self)) {
            context.listeners().notify(listener -> listener.queryReceived(self, query));
        }
        round(asking);
    }

    /**
     * Sends a query to the next batch of members that have not responded to it, and schedules the
     * following batch. Ends the query once no response is expected or its time is up.
     */
    private void round(Asked asking) {
        long leftNanos = asking.endNanos - context.now();
        if (isComplete(asking) || leftNanos <= 0) {
            end(asking);
            return;
        }
        boolean isTcp = asking.rounds % 2 == 1;
        for (int i = 0; i < PACKETS_PER_ROUND && !asking.next.isEmpty(); i++) {
            NodeId member = asking.next.remove();
            if (asking.missing.contains(member) && members.getLive(member) != null) {
                send(isTcp, member, asking.query);
            }
        }
        long delayNanos = ROUND_NANOS;
        if (asking.next.isEmpty()) {
            long minNanos = RETRY_NANOS << Math.min(asking.rounds, MAX_BACKOFF);
            delayNanos = sender.roundTrips().typicalTimeoutNanos(minNanos);
            asking.rounds++;
            asking.next.addAll(asking.missing);
        }
        context.timers().set(asking.round, Math.min(delayNanos, leftNanos), () -> round(asking));
    }

    private void end(Asked asking) {
        long sequence = asking.query.sequence();
        List<NodeId> missing = List.copyOf(asking.missing);
        asked.remove(sequence);
        asking.round.cancel();
        context.listeners().notify(listener -> listener.queryEnded(sequence, missing));
    }

    /** Returns whether no further response can arrive. */
    private boolean isComplete(Asked asking) {
        return asking.missing.stream().allMatch(this::hasEnded);
    }

    /**
     * Returns whether a node has definitely stopped: it has left, has restarted, or refuses
     * connections. A node that was declared dead only for not replying does not count, because it
     * may still respond.
     */
    private boolean hasEnded(NodeId id) {
        TrackedMember member = members.get(id.address());
        return member != null
                && (member.id().generation() > id.generation() || member.id().equals(id) && member.hasEnded());
    }

    /**
     * Ends each open query that can get no more responses because its remaining recipients are
     * gone.
     *
     * <p>If this node itself leaves or takes a new id, all open queries end. They cannot be resent
     * under the new id, because recipients would mistake them for new queries.
     */
    void memberChanged(MemberChange change) {
        if (change.isArrivalOrDeparture()) {
            for (Asked asking : List.copyOf(asked.values())) {
                if (change.member() == members.self() || isComplete(asking)) {
                    end(asking);
                }
            }
        }
    }

    void handleResponse(NodeId from, Message.QueryResponse response) {
        Asked asking = asked.get(response.sequence());
        if (asking != null && asking.missing.remove(from)) {
            context.listeners().notify(l -> l.responseReceived(response.sequence(), from, response.payload()));
            if (isComplete(asking)) {
                end(asking);
            }
        }
    }

    void handleQuery(Packet packet, Message.Query query) {
        if (members.getLive(packet.sender()) == null) {
            return;
        }
        Message.QueryResponse response = received.response(packet.sender(), query.sequence());
        if (response != null) {
            send(packet.transport() == TransportKind.TCP, packet.sender(), response);
        } else if (received.add(packet.sender(), query.sequence())) {
            context.listeners().notify(listener -> listener.queryReceived(packet.sender(), query));
        }
    }

    /** Sends the local application's response to the node that sent the query. */
    public void respond(NodeId sender, Message.QueryResponse response) {
        if (sender.equals(members.self().id())) {
            handleResponse(sender, response);
            return;
        }
        received.answered(sender, response);
        if (members.getLive(sender) != null) {
            send(false, sender, response);
        }
    }

    private void send(boolean isTcp, NodeId to, Message message) {
        boolean isLarge = MessageCodec.contentBytes(message) > sender.udpRoom();
        sender.sendAlone(isTcp || isLarge ? TransportKind.TCP : TransportKind.UDP, to, message);
    }

    /**
     * A query that this node has sent for its application, and the members that have yet to respond
     * to it.
     */
    private static final class Asked {
        private final Message.Query query;
        private final Set<NodeId> missing;
        private final Queue<NodeId> next;
        private final long endNanos;
        private int rounds;
        private final Timer round = new Timer();

        private Asked(Message.Query query, Collection<NodeId> receivers, long endNanos) {
            this.query = query;
            this.missing = new LinkedHashSet<>(receivers);
            this.next = new ArrayDeque<>(missing);
            this.endNanos = endNanos;
        }
    }
}
