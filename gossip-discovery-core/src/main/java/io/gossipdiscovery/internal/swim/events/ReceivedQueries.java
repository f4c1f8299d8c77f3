package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.model.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the queries received from other nodes, and this node's responses. This keeps the
 * application from handling a retransmitted query twice.
 *
 * <p>Old queries are evicted to save memory. If an unknown query's sequence number is not higher
 * than that of an evicted query from the same node, it might be a duplicate and is ignored.
 */
final class ReceivedQueries {
    /** Maximum memory for queries and responses. Above it, the oldest queries are forgotten. */
    static final long MAX_BYTES = 16L << 20;

    /**
     * The assumed memory use of one remembered query, excluding its response. At this size, about
     * 16,000 queries fit into {@link #MAX_BYTES}.
     */
    static final int QUERY_BYTES = 1024;

    private record Key(NodeId sender, long sequence) {}

    /** The response to each query, oldest first. Null until the application has responded. */
    private final Map<Key, Message.@Nullable QueryResponse> responses = new LinkedHashMap<>();

    /** For each sender, the highest sequence number of a query that was evicted from memory. */
    private final Map<NodeId, Long> forgotten = new LruMap<>(MemberList.CAPACITY);

    private long bytes;

    /** Remembers a query. Returns false if it has been, or may have been, received before. */
    boolean add(NodeId sender, long sequence) {
        Key key = new Key(sender, sequence);
        Long lastForgotten = forgotten.get(sender);
        if (responses.containsKey(key) || lastForgotten != null && sequence <= lastForgotten) {
            return false;
        }
        responses.put(key, null);
        grow(QUERY_BYTES);
        return true;
    }

    /** Keeps the response to a query, in case the sender repeats the query. */
    void answered(NodeId sender, Message.QueryResponse response) {
        Key key = new Key(sender, response.sequence());
        if (responses.replace(key, null, response)) {
            grow(MessageCodec.contentBytes(response));
        }
    }

    Message.@Nullable QueryResponse response(NodeId sender, long sequence) {
        return responses.get(new Key(sender, sequence));
    }

    private void grow(int addedBytes) {
        bytes += addedBytes;
        while (bytes > MAX_BYTES) {
            Key oldest = responses.keySet().iterator().next();
            Message.QueryResponse response = responses.remove(oldest);
            bytes -= QUERY_BYTES + (response == null ? 0 : MessageCodec.contentBytes(response));
            forgotten.merge(oldest.sender, oldest.sequence, Math::max);
        }
    }
}
