package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.MemberReport;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/**
 * What a packet asks or answers. Rumors travel with every message. Below, {@code s} is the sequence
 * number that matches a reply to its request.
 *
 * <pre>
 *   direct probe        A ── Ping(s) ──► T          T ── Ack(s) ──► A
 *   indirect probe      A ── PingRequest(s, T) ──► H ── Ping(s') ──► T
 *                       T ── Ack(s') ──► H ── Ack(s) ──► A
 *                       if T does not reply to H:   H ── Nack(s) ──► A
 *   restarted member    A ── Ping(s) for the old generation of T ──► T    T ── Replaced(s) ──► A
 *   announcement        A ── Announcement ──► all members, if they are few
 *   pull                A ── Pull(hash) ──► B       B ── Gossip with B's rumors ──► A
 *   sync, join          A ── SyncRequest ──► B      B ── SyncReply with what differs ──► A
 *                       A ── Gossip with what B lacks ──► B
 *   large metadata      B ── MetadataVersion of T, in any packet ──► A
 *                       A ── MetadataRequest(T) ──► B    B ── Gossip with the metadata ──► A
 *   read-only client    C ── ViewRequest ──► A     A ── View with everything it knows ──► C
 *                       C ── ReportRequest(T) ──► A
 *                       A ── Report with what it remembers about T ──► C
 *   events              P ── Events ──► all members
 *                       A ── EventRequest(next) ──► P, confirms the earlier ones
 *   question            A ── Question(s) ──► members       M ── Answer(s) ──► A
 *   wrong address       A cannot connect to an instance of T ── Unreachable(host, port) ──► T
 * </pre>
 */
public sealed interface Message {
    /** Serializes this message or, in read mode, deserializes a new one of the same type. */
    default Message transfer(Bytes bytes) {
        return this;
    }

    /**
     * Asks whether a node is alive.
     *
     * @param viewHash hash of all live members that the sender knows
     * @param heldVersion version of the receiver's metadata that the sender holds, 0 for none
     */
    record Ping(long sequence, long viewHash, long heldVersion) implements Message {
        /** A ping from a node that holds no metadata of the receiver. */
        public Ping(long sequence, long viewHash) {
            this(sequence, viewHash, 0);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new Ping(
                    bytes.int64(sequence), bytes.int64(viewHash), bytes.varint(heldVersion));
        }
    }

    /** Asks the receiver to ping another member (SWIM 3.1). */
    record PingRequest(long sequence, NodeId target) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new PingRequest(bytes.int64(sequence), bytes.node(target));
        }
    }

    /**
     * Answers a ping, or reports that the pinged member answered. Parameters as in {@link Ping}.
     */
    record Ack(long sequence, long viewHash, long heldVersion) implements Message {
        /** An ack from a node that holds no metadata of the receiver. */
        public Ack(long sequence, long viewHash) {
            this(sequence, viewHash, 0);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new Ack(bytes.int64(sequence), bytes.int64(viewHash), bytes.varint(heldVersion));
        }
    }

    /** The receiver of a ping request got no reply from the target (Lifeguard IV-A). */
    record Nack(long sequence) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Nack(bytes.int64(sequence));
        }
    }

    /** Carries rumors only. */
    record Gossip() implements Message {}

    /** Carries rumors that the sender sends to all members. Receivers need not pass them on. */
    record Announcement() implements Message {}

    /** Asks for recent rumors. A receiver with the same view hash does not answer. */
    record Pull(long viewHash) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Pull(bytes.int64(viewHash));
        }
    }

    /**
     * Asks for everything the receiver knows about the members in those buckets whose hashes differ
     * from its own.
     *
     * @param salt mixed into the hashes. It changes with each request, so that a hash collision
     *     cannot hide a difference for long
     * @param metadataCount number of members whose metadata the sender holds
     * @param isUdpOnly asks for an answer by UDP, as TCP seems to be blocked
     * @param bucketHashes one hash of the known live members for each bucket. A member's address
     *     determines its bucket. The number of buckets is a power of two
     */
    record SyncRequest(long salt, long metadataCount, boolean isUdpOnly, List<Short> bucketHashes)
            implements Message {
        public SyncRequest {
            bucketHashes = List.copyOf(bucketHashes);
            int bits = Integer.numberOfTrailingZeros(bucketHashes.size());
            if (bucketHashes.size() != 1 << bits
                    || bits < WireFormat.MIN_BUCKET_BITS
                    || bits > WireFormat.MAX_BUCKET_BITS) {
                throw new IllegalArgumentException("wrong number of buckets");
            }
        }

        /** Returns the binary logarithm of the number of buckets. */
        public int bucketBits() {
            return Integer.numberOfTrailingZeros(bucketHashes.size());
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new SyncRequest(
                    bytes.int64(salt),
                    bytes.varint(metadataCount),
                    bytes.flag(isUdpOnly),
                    bytes.list(bucketHashes, (short) 0, hash -> bytes.int16(hash)));
        }
    }

    /**
     * Answers a sync request with all that the sender knows about the members in some buckets.
     *
     * @param salt copied from the request
     * @param bucketBits binary logarithm of the number of buckets
     * @param buckets the buckets whose members are all in this packet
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
        public Message transfer(Bytes bytes) {
            return new SyncReply(
                    bytes.int64(salt),
                    bytes.int8(bucketBits),
                    BitSet.valueOf(bytes.content(buckets.toByteArray())));
        }
    }

    /** Asks for the metadata of some members. */
    record MetadataRequest(List<NodeId> owners) implements Message {
        public MetadataRequest {
            owners = List.copyOf(owners);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new MetadataRequest(bytes.list(owners, Bytes.ANY_NODE, bytes::node));
        }
    }

    /**
     * Reply to a ping that was meant for an earlier process at this address. {@code generation}
     * identifies that process.
     */
    record Replaced(long sequence, long generation) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Replaced(bytes.int64(sequence), bytes.int64(generation));
        }
    }

    /** Asks for everything that a node knows. Sent by read-only clients, which are not members. */
    record ViewRequest() implements Message {}

    /**
     * Part of the answer to a {@link ViewRequest}. The rumors are what the node knows.
     *
     * @param part number of this part, from 0, so that the client notices a missing one
     * @param isLast whether this is the last part
     */
    record View(int part, boolean isLast) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new View(bytes.int32(part), bytes.flag(isLast));
        }
    }

    /**
     * Asks what a node remembers about its contact with others. Sent by read-only clients.
     *
     * @param member the member to report with its history, or null for all without history
     */
    record ReportRequest(@Nullable Address member) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new ReportRequest(
                    bytes.flag(member != null)
                            ? bytes.address(
                                    Objects.requireNonNullElse(member, Bytes.ANY_NODE.address()))
                            : null);
        }
    }

    /** Answers a {@link ReportRequest}. Empty if the member is not known. */
    record Report(List<MemberReport> members) implements Message {
        /** Maximum number of members. Further ones are left out. */
        public static final int MAX_MEMBERS = 3_000;

        public Report {
            members = List.copyOf(members);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new Report(MessageCodec.transferReports(bytes, members));
        }
    }

    /**
     * The sender could not connect to an instance of the receiver at this address, although the
     * receiver is alive.
     */
    record Unreachable(String host, int port) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Unreachable(bytes.name(host), bytes.port(port));
        }
    }

    /**
     * Events of the sender, in their order. Without items, it only says which events there are.
     *
     * @param start number of the first event since the receiver's process started, or 0 if the
     *     sender does not know it
     * @param oldest number of the oldest event that the sender can still send
     * @param latest number of the latest event
     * @param first number of the first item
     * @param mustConfirm whether the receiver has to answer with an {@link EventRequest}
     */
    record Events(
            long start,
            long oldest,
            long latest,
            long first,
            boolean mustConfirm,
            List<EventItem> items)
            implements Message {
        public Events {
            items = List.copyOf(items);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new Events(
                    bytes.counter(start),
                    bytes.counter(oldest),
                    bytes.counter(latest),
                    bytes.counter(first),
                    bytes.flag(mustConfirm),
                    bytes.list(items, EventCodec.any(), item -> EventCodec.transfer(bytes, item)));
        }
    }

    /** An entry in a publisher's event stream. */
    sealed interface EventItem {}

    /** An event of the application. */
    record Published(String name, byte[] payload) implements EventItem {
        public Published {
            Limits.checkMessage(name, payload);
        }
    }

    /**
     * Another publisher has ended. Members that miss some of its events can no longer get them.
     *
     * @param latest number of the latest event that the sender knows
     * @param ageMillis time since the sender received it
     */
    record PublisherEnded(NodeId publisher, long latest, long ageMillis) implements EventItem {}

    /**
     * Confirms all events of the receiver before {@code next}, and asks for the others.
     *
     * @param next number of the first event that the sender does not have, or 0 if it does not know
     *     any event of the receiver
     * @param ageMillis time since the sender's process started
     */
    record EventRequest(long next, long ageMillis) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new EventRequest(bytes.counter(next), bytes.varint(ageMillis));
        }
    }

    /** A request to the receiver's application, which replies with an {@link Answer}. */
    record Question(long sequence, String name, byte[] payload) implements Message {
        public Question {
            Limits.checkMessage(name, payload);
        }

        @Override
        public Message transfer(Bytes bytes) {
            return new Question(bytes.int64(sequence), bytes.name(name), bytes.content(payload));
        }
    }

    /** Answers a question. The payload is null if the application has no answer. */
    record Answer(long sequence, byte @Nullable [] payload) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Answer(bytes.int64(sequence), bytes.payload(payload));
        }
    }
}
