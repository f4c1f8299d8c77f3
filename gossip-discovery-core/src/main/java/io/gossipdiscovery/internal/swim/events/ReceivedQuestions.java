package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the questions ({@code ask} requests) received from other nodes, and this node's
 * answers. This keeps the application from handling a retransmitted question twice.
 *
 * <p>Old questions are evicted to save memory. If an unknown question's sequence number is not
 * higher than that of an evicted question from the same node, it might be a duplicate and is
 * ignored.
 */
final class ReceivedQuestions {
    /** Maximum memory for questions and answers. Above it, the oldest questions are forgotten. */
    static final long MAX_BYTES = 16L << 20;

    /**
     * The assumed memory use of one remembered question, excluding its answer. At this size, about
     * 16,000 questions fit into {@link #MAX_BYTES}.
     */
    static final int QUESTION_BYTES = 1024;

    private record Key(NodeId asker, long sequence) {}

    /** The answer to each question, oldest first. Null until the application has answered. */
    private final Map<Key, Message.@Nullable Answer> answers = new LinkedHashMap<>();

    /**
     * For each asking node, the highest sequence number of a question that was evicted from memory.
     */
    private final Map<NodeId, Long> forgotten = new LruMap<>(MemberList.CAPACITY);

    private long bytes;

    /** Remembers a question. Returns false if it has been, or may have been, received before. */
    boolean add(NodeId asker, long sequence) {
        Key key = new Key(asker, sequence);
        Long lastForgotten = forgotten.get(asker);
        if (answers.containsKey(key) || lastForgotten != null && sequence <= lastForgotten) {
            return false;
        }
        answers.put(key, null);
        grow(QUESTION_BYTES);
        return true;
    }

    /** Keeps the answer to a question, in case the asker repeats the question. */
    void answered(NodeId asker, Message.Answer answer) {
        Key key = new Key(asker, answer.sequence());
        if (answers.replace(key, null, answer)) {
            grow(MessageCodec.contentBytes(answer));
        }
    }

    Message.@Nullable Answer answer(NodeId asker, long sequence) {
        return answers.get(new Key(asker, sequence));
    }

    private void grow(int addedBytes) {
        bytes += addedBytes;
        while (bytes > MAX_BYTES) {
            Key oldest = answers.keySet().iterator().next();
            Message.Answer answer = answers.remove(oldest);
            bytes -= QUESTION_BYTES + (answer == null ? 0 : MessageCodec.contentBytes(answer));
            forgotten.merge(oldest.asker, oldest.sequence, Math::max);
        }
    }
}
