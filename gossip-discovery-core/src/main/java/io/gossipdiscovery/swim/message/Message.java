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
 *                       C ── ReportRequest(T) ──► A
 *                       A ── Report with what it remembers about T ──► C
 *   events              P ── Events ──► all members
 *                       A ── EventRequest(next) ──► P, acknowledges all before next
 *   question            A ── Question(s) ──► members       M ── Answer(s) ──► A
 *   wrong address       A cannot connect to an instance of T ── Unreachable(host, port) ──► T
 * </pre>
 */
public sealed interface Message {
    /** Writes this message, or reads one of the same type if {@code bytes} is a reader. */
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
     * Answers a ping, or tells the sender of a {@link PingRequest} that the target replied.
     *
     * @param sequence sequence number of the ping or request being answered
     * @param viewHash hash of all live members that the sender knows
     * @param heldVersion version of the receiver's metadata that the sender holds, or 0 if it has
     *     none
     */
    record Ack(long sequence, long viewHash, long heldVersion) implements Message {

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
        public Message transfer(Bytes bytes) {
            return new Pull(bytes.int64(viewHash));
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

        /**
         * Returns the number of bits in a bucket index. To compare member lists, nodes divide the
         * members into buckets, and this request holds one hash per bucket. For example, 8 hashes
         * give 3 bits.
         */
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
     * Tells the sender of a ping that the process it addressed has been replaced by another one at
     * the same address, for example after a restart.
     *
     * @param sequence the sequence number of the ping
     * @param generation identifies the process that the ping was meant for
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
     * One part of the reply to a {@link ViewRequest}. The packet's rumors describe the members.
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
     * Asks a node for diagnostics about its traffic with other members. Sent by read-only clients.
     *
     * @param member the member to report on, including its history. If null, the report covers all
     *     members but omits their histories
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

    /** Answers a {@link ReportRequest} with the status and traffic of the requested members. */
    record Report(List<MemberReport> members) implements Message {
        /** Maximum number of members in one diagnostic report. Further members are omitted. */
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
     * Tells a live node that the sender could not connect to a service instance that the node
     * registered at this host and port. The receiver logs a warning, because the address may be
     * wrong or blocked.
     */
    record Unreachable(String host, int port) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Unreachable(bytes.name(host), bytes.port(port));
        }
    }

    /**
     * Delivers application events that the sender published, which it numbers consecutively. If
     * {@code items} is empty, the message only tells the receiver which event numbers are
     * available.
     *
     * @param start the receiver needs no events below this number, as they predate its start. 0 if
     *     the sender does not know that number yet
     * @param oldest number of the oldest event that the sender can still send
     * @param latest number of the sender's latest event
     * @param first number of the first event in {@code items}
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

    /** An event that an application published to the cluster. Subscribers select events by name. */
    record Published(String name, byte[] payload) implements EventItem {
        public Published {
            Limits.checkMessage(name, payload);
        }
    }

    /**
     * Sent by a surviving member after a publisher died, left or restarted. States the publisher's
     * last event number, so that members with a lower number know that they missed events.
     *
     * @param latest number of the publisher's last event, as far as the sender knows
     * @param ageMillis time since the sender last received an event from that publisher
     */
    record PublisherEnded(NodeId publisher, long latest, long ageMillis) implements EventItem {}

    /**
     * Tells a publisher that all events before {@code next} have arrived, and requests the rest.
     *
     * @param next number of the first missing event, or 0 if the subscriber does not know yet where
     *     to start
     * @param ageMillis the subscriber's uptime. It gets no events published before it started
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

    /**
     * The application's reply to the {@link Question} request with the same sequence number. The
     * payload is null if the application has no answer.
     */
    record Answer(long sequence, byte @Nullable [] payload) implements Message {
        @Override
        public Message transfer(Bytes bytes) {
            return new Answer(bytes.int64(sequence), bytes.payload(payload));
        }
    }
}
