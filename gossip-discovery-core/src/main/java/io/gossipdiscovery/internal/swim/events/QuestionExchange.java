package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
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
 * Implements the requests ("questions") that applications send to each other with {@code
 * Messaging.ask}. An outgoing question is resent until all recipients have answered or stopped, or
 * until its timeout expires. An incoming question is passed to the local application, whose answer
 * is sent back.
 */
public final class QuestionExchange {
    /** Maximum number of packets sent in one burst, to avoid overflowing the socket buffer. */
    private static final int PACKETS_PER_ROUND = 64;

    private static final long ROUND_NANOS = 1_000_000;

    /**
     * Minimum delay before a question is resent to the members that have not answered. It doubles
     * with each retry, up to a limit.
     */
    private static final long RETRY_NANOS = 200_000_000;

    private static final int MAX_BACKOFF = 4;

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Map<Long, Asked> asked = new LinkedHashMap<>();
    private final ReceivedQuestions received = new ReceivedQuestions();

    QuestionExchange(SwimContext context, MemberList members, PacketSender sender) {
        this.context = context;
        this.members = members;
        this.sender = sender;
    }

    public void ask(Message.Question question, Collection<NodeId> receivers, long timeoutNanos) {
        Asked asking = new Asked(question, receivers, context.now() + timeoutNanos);
        asked.put(question.sequence(), asking);
        NodeId self = members.self().id();
        if (asking.missing.contains(self)) {
            context.listeners().notify(listener -> listener.questionReceived(self, question));
        }
        round(asking);
    }

    /**
     * Sends a question to the next batch of members that have not answered it, and schedules the
     * following batch. Ends the question once no answer is expected or its time is up.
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
                send(isTcp, member, asking.question);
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
        long sequence = asking.question.sequence();
        List<NodeId> missing = List.copyOf(asking.missing);
        asked.remove(sequence);
        asking.round.cancel();
        context.listeners().notify(listener -> listener.questionEnded(sequence, missing));
    }

    /** Returns whether no further answer can arrive. */
    private boolean isComplete(Asked asking) {
        return asking.missing.stream().allMatch(this::hasEnded);
    }

    /**
     * Returns whether a node has definitely stopped: it has left, has restarted, or refuses
     * connections. A node that was declared dead only for not replying does not count, because it
     * may still answer.
     */
    private boolean hasEnded(NodeId id) {
        TrackedMember member = members.get(id.address());
        return member != null
                && (member.id().generation() > id.generation()
                        || member.id().equals(id) && member.hasEnded());
    }

    /**
     * Ends each open question (a {@code Messaging.ask} request) that can get no more answers
     * because its remaining recipients are gone.
     *
     * <p>If this node itself leaves or takes a new id, all open questions end. They cannot be
     * resent under the new id, because recipients would mistake them for new questions.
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

    void handleAnswer(NodeId from, Message.Answer answer) {
        Asked asking = asked.get(answer.sequence());
        if (asking != null && asking.missing.remove(from)) {
            context.listeners()
                    .notify(l -> l.answerReceived(answer.sequence(), from, answer.payload()));
            if (isComplete(asking)) {
                end(asking);
            }
        }
    }

    void handleQuestion(Packet packet, Message.Question question) {
        if (members.getLive(packet.sender()) == null) {
            return;
        }
        Message.Answer answer = received.answer(packet.sender(), question.sequence());
        if (answer != null) {
            send(packet.transport() == TransportKind.TCP, packet.sender(), answer);
        } else if (received.add(packet.sender(), question.sequence())) {
            context.listeners()
                    .notify(listener -> listener.questionReceived(packet.sender(), question));
        }
    }

    /** Sends the local application's answer to the node that asked the question. */
    public void answer(NodeId asker, Message.Answer answer) {
        if (asker.equals(members.self().id())) {
            handleAnswer(asker, answer);
            return;
        }
        received.answered(asker, answer);
        if (members.getLive(asker) != null) {
            send(false, asker, answer);
        }
    }

    private void send(boolean isTcp, NodeId to, Message message) {
        boolean isLarge = MessageCodec.contentBytes(message) > sender.udpRoom();
        sender.sendAlone(isTcp || isLarge ? TransportKind.TCP : TransportKind.UDP, to, message);
    }

    /**
     * A question that this node has sent for its application, and the members that have yet to
     * answer it.
     */
    private static final class Asked {
        private final Message.Question question;
        private final Set<NodeId> missing;
        private final Queue<NodeId> next;
        private final long endNanos;
        private int rounds;
        private final Timer round = new Timer();

        private Asked(Message.Question question, Collection<NodeId> receivers, long endNanos) {
            this.question = question;
            this.missing = new LinkedHashSet<>(receivers);
            this.next = new ArrayDeque<>(missing);
            this.endNanos = endNanos;
        }
    }
}
