package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.shared.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the questions of other nodes and their answers, so that a repeated question does not
 * run twice. Once a question is evicted to save memory, unknown questions from the same node with
 * the same or a lower sequence number are ignored, because they might be duplicates.
 */
final class ReceivedQuestions {
    /** Maximum memory for questions and answers. Above it, the oldest questions are forgotten. */
    static final long MAX_BYTES = 16L << 20;

    /**
     * The number of bytes charged against the memory limit for a question, excluding its answer.
     * This allows about 16,000 questions.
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
