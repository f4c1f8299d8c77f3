package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.NodeId;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a packet asks or answers. Rumors can accompany any message. Below, capital letters are
 * nodes, and {@code s} is the sequence number that matches a reply to its request.
 *
 * <pre>
 *   direct probe        A ── Ping(s) ──► T          T ── Ack(s) ──► A
 *   indirect probe      A ── PingRequest(s, T) ──► H ── Ping(s') ──► T
 *                       T ── Ack(s') ──► H ── Ack(s) ──► A
 *                       if T does not reply to H:   H ── Nack(s) ──► A
 *   restarted member    A ── Ping(s) for the previous process T ──► T    T ── Replaced(s) ──► A
 *   announcement        A ── Announcement ──► all members of a small cluster
 *   pull                A ── Pull(hash) ──► B       B ── Gossip with B's rumors ──► A
 *   sync, join          A ── SyncRequest ──► B      B ── SyncReply with what differs ──► A
 *                       A ── Gossip with what B lacks ──► B
 *   large metadata      B ── MetadataVersion of T, in any packet ──► A
 *                       A ── MetadataRequest(T) ──► B    B ── Gossip with the metadata ──► A
 *   read-only client    C ── ViewRequest ──► A     A ── View with everything it knows ──► C
 *                       C ── ReadRequest ──► A           A ── ReadResponse ──► C
 *   events              P ── Events ──► all members
 *                       A ── EventRequest(next) ──► P, acknowledges all before next
 *   query            A ── Query(s) ──► members       M ── QueryResponse(s) ──► A
 *   wrong address       A cannot connect to an instance of T ── Unreachable(host, port) ──► T
 * </pre>
 */
public sealed interface Message {
    /**
     * Encodes this message if the codec is writing, or decodes and returns a new message of this
     * type if it is reading. New fields must be added at the end for compatibility.
     */
    default Message readOrWrite(Codec codec) {
        return this;
    }

    /** Stands for a message that this release cannot read. */
    record Unknown() implements Message {}

    /**
     * Asks whether a node is alive.
     *
     * @param viewHash hash of all live members that the sender knows
     * @param knownVersion version of the receiver's metadata that the sender knows, 0 for none
     */
    record Ping(long sequence, long viewHash, long knownVersion) implements Message {

        @Override
        public Message readOrWrite(Codec codec) {
            return new Ping(codec.int64(sequence), codec.int64(viewHash), codec.varint(knownVersion));
        }
    }

    /** Asks the receiver to ping another member (SWIM 3.1). */
    record PingRequest(long sequence, NodeId target) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new PingRequest(codec.int64(sequence), codec.node(target));
        }
    }

    /**
     * Answers a ping, or tells the sender of a {@link PingRequest} that the target replied.
     *
     * @param sequence sequence number of the ping or request being answered
     * @param viewHash hash of all live members that the sender knows
     * @param knownVersion version of the receiver's metadata that the sender knows, or 0 if it has
     *     none
     */
    record Ack(long sequence, long viewHash, long knownVersion) implements Message {

        @Override
        public Message readOrWrite(Codec codec) {
            return new Ack(codec.int64(sequence), codec.int64(viewHash), codec.varint(knownVersion));
        }
    }

    /** The receiver of a ping request got no reply from the target (Lifeguard IV-A). */
    record Nack(long sequence) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new Nack(codec.int64(sequence));
        }
    }

    /**
     * A message with no content of its own. It is sent to deliver the rumors that follow the
     * message in the same packet.
     */
    record Gossip() implements Message {}

    /**
     * Tells the receiver not to pass on the rumors in this packet, because the sender has already
     * sent them to all members.
     */
    record Announcement() implements Message {}

    /** Asks for recent rumors. The receiver replies only if its member list hash differs. */
    record Pull(long viewHash) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new Pull(codec.int64(viewHash));
        }
    }

    /**
     * Requests the member data on which two nodes differ. Members are grouped into buckets by
     * address, and the receiver replies for each bucket whose hash differs from its own.
     *
     * @param salt random value mixed into the hashes, so that a hash collision does not repeat
     * @param metadataCount number of live members whose metadata the sender has
     * @param isUdpOnly asks for an answer by UDP, as TCP seems to be blocked
     * @param bucketHashes hash of the live members in each bucket; the size is a power of two
     */
    record SyncRequest(long salt, long metadataCount, boolean isUdpOnly, List<Short> bucketHashes) implements Message {
        public SyncRequest {
            bucketHashes = List.copyOf(bucketHashes);
            int bits = Integer.numberOfTrailingZeros(bucketHashes.size());
            if (bucketHashes.size() != 1 << bits
                    || bits < WireFormat.MIN_BUCKET_BITS
                    || bits > WireFormat.MAX_BUCKET_BITS) {
                throw new IllegalArgumentException("wrong number of buckets");
            }
        }

        /**
         * Returns the number of bits in a bucket index. To compare member lists, nodes divide the
         * members into buckets, and this request holds one hash per bucket. For example, 8 hashes
         * give 3 bits.
         */
        public int bucketBits() {
            return Integer.numberOfTrailingZeros(bucketHashes.size());
        }

        @Override
        public Message readOrWrite(Codec codec) {
            return new SyncRequest(
                    codec.int64(salt),
                    codec.varint(metadataCount),
                    codec.flag(isUdpOnly),
                    codec.list(bucketHashes, (short) 0, hash -> codec.int16(hash)));
        }
    }

    /**
     * Answers a {@link SyncRequest}, which compares two member lists in groups of members called
     * buckets. The members that differ are not in this record, but follow as rumors in the same
     * packet.
     *
     * @param salt random number copied from the request, which matches this reply to it
     * @param bucketBits log2 of the number of buckets into which members are grouped by address
     * @param buckets the buckets that are sent completely. For other buckets, the packet has only
     *     the members that the requester lacks
     */
    record SyncReply(long salt, int bucketBits, BitSet buckets) implements Message {
        public SyncReply {
            if (bucketBits < WireFormat.MIN_BUCKET_BITS
                    || bucketBits > WireFormat.MAX_BUCKET_BITS
                    || buckets.length() > 1 << bucketBits) {
                throw new IllegalArgumentException("wrong number of buckets");
            }
        }

        @Override
        public Message readOrWrite(Codec codec) {
            return new SyncReply(
                    codec.int64(salt), codec.int8(bucketBits), BitSet.valueOf(codec.content(buckets.toByteArray())));
        }
    }

    /**
     * Asks for the metadata of some members.
     *
     * @param bases for each member in {@code owners}, the metadata version that the sender already
     *     has, so that a delta can be sent, or 0 to request the full metadata. May be empty
     */
    record MetadataRequest(List<NodeId> owners, List<Long> bases) implements Message {
        public MetadataRequest(List<NodeId> owners) {
            this(List.copyOf(owners), List.of());
        }

        @Override
        public Message readOrWrite(Codec codec) {
            return new MetadataRequest(
                    codec.list(owners, Codec.ANY_NODE, codec::node), codec.list(bases, 0L, codec::varint));
        }
    }

    /**
     * Tells the sender of a ping that the process it addressed has been replaced by another one at
     * the same address, for example after a restart.
     *
     * @param sequence the sequence number of the ping
     * @param generation identifies the process that the ping was meant for
     */
    record Replaced(long sequence, long generation) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new Replaced(codec.int64(sequence), codec.int64(generation));
        }
    }

    /** Asks for everything that a node knows. Sent by read-only clients, which are not members. */
    record ViewRequest() implements Message {}

    /** One of the packets that together answer a read-only client. */
    sealed interface Part extends Message {
        /** Returns the number of this part, from 0, so that the client notices a missing one. */
        int part();

        boolean isLast();
    }

    /** One part of the reply to a {@link ViewRequest}. The packet's rumors describe the members. */
    record View(int part, boolean isLast) implements Part {
        @Override
        public Message readOrWrite(Codec codec) {
            return new View(codec.int32(part), codec.flag(isLast));
        }
    }

    /**
     * Any other request of a read-only client. The protocol reads neither its content nor that of
     * the reply.
     */
    record ReadRequest(byte[] content) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new ReadRequest(codec.content(content));
        }
    }

    /**
     * One part of the reply to a {@link ReadRequest}. The client concatenates the contents of the
     * parts.
     */
    record ReadResponse(int part, boolean isLast, byte[] content) implements Part {
        /** Maximum size of the content. A longer reply has several parts. */
        public static final int MAX_BYTES = 1 << 20;

        @Override
        public Message readOrWrite(Codec codec) {
            return new ReadResponse(codec.int32(part), codec.flag(isLast), codec.bytes(content, MAX_BYTES));
        }
    }

    /**
     * Tells a live node that the sender could not connect to a service instance that the node
     * registered at this host and port. The receiver logs a warning, because the address may be
     * wrong or blocked.
     */
    record Unreachable(String host, int port) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new Unreachable(codec.name(host), codec.port(port));
        }
    }

    /**
     * Delivers application events that the sender published, which it numbers consecutively. If
     * {@code items} is empty, the message only tells the receiver which event numbers are
     * available.
     *
     * @param firstForReceiver number of the first event published after the receiver started, or 0
     *     if the sender does not know it yet
     * @param oldest number of the oldest event that the sender can still send
     * @param latest number of the sender's latest event
     * @param first number of the first event in {@code items}
     * @param mustConfirm whether the receiver has to answer with an {@link EventRequest}
     */
    record Events(
            long firstForReceiver, long oldest, long latest, long first, boolean mustConfirm, List<EventItem> items)
            implements Message {
        public Events {
            items = List.copyOf(items);
        }

        @Override
        public Message readOrWrite(Codec codec) {
            return new Events(
                    codec.counter(firstForReceiver),
                    codec.counter(oldest),
                    codec.counter(latest),
                    codec.counter(first),
                    codec.flag(mustConfirm),
                    MessageCodec.readOrWriteItems(codec, items));
        }
    }

    /** An entry in a publisher's event stream. */
    sealed interface EventItem {
        /**
         * Encodes this item if the codec is writing, or decodes and returns a new item of this type
         * if it is reading. New fields must be added at the end for compatibility.
         */
        default EventItem readOrWrite(Codec codec) {
            return this;
        }
    }

    /**
     * A placeholder for an event type that only a later release knows. The receiver ignores it, but
     * it still occupies an event number.
     */
    record UnknownItem() implements EventItem {}

    /** An event that an application published to the cluster. Subscribers select events by name. */
    record Published(String name, byte[] payload) implements EventItem {
        public Published {
            Limits.checkMessage(name, payload);
        }

        @Override
        public EventItem readOrWrite(Codec codec) {
            return new Published(codec.name(name), codec.content(payload));
        }
    }

    /**
     * Sent by a surviving member after a publisher died, left or restarted. States the publisher's
     * last event number, so that members with a lower number know that they missed events.
     *
     * @param latest number of the publisher's last event, as far as the sender knows
     * @param ageMillis time since the sender last received an event from that publisher
     */
    record PublisherEnded(NodeId publisher, long latest, long ageMillis) implements EventItem {
        @Override
        public EventItem readOrWrite(Codec codec) {
            return new PublisherEnded(codec.node(publisher), codec.counter(latest), codec.varint(ageMillis));
        }
    }

    /**
     * Tells a publisher that all events before {@code next} have arrived, and requests the rest.
     *
     * @param next number of the first missing event, or 0 if the subscriber does not know yet where
     *     to start
     * @param ageMillis the subscriber's uptime. It gets no events published before it started
     */
    record EventRequest(long next, long ageMillis) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new EventRequest(codec.counter(next), codec.varint(ageMillis));
        }
    }

    /** A query from one application to another, which replies with a {@link QueryResponse}. */
    record Query(long sequence, String name, byte[] payload) implements Message {
        public Query {
            Limits.checkMessage(name, payload);
        }

        @Override
        public Message readOrWrite(Codec codec) {
            return new Query(codec.int64(sequence), codec.name(name), codec.content(payload));
        }
    }

    /**
     * The application's reply to the {@link Query} with the same sequence number. The payload is
     * null if the application has no answer.
     */
    record QueryResponse(long sequence, byte @Nullable [] payload) implements Message {
        @Override
        public Message readOrWrite(Codec codec) {
            return new QueryResponse(codec.int64(sequence), codec.payload(payload, Limits.PAYLOAD_BYTES));
        }
    }
}
