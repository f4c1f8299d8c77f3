package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement about a member that nodes pass on. Any node may send a {@link StatusRumor}. Only the
 * member itself creates its {@link Metadata}; others pass that on unchanged.
 */
public sealed interface Rumor {
    NodeId about();

    /**
     * Encodes this rumor if the codec is writing, or decodes and returns a new rumor of this type
     * if it is reading. Add new fields at the end. A node that does not know a field passes the
     * rumor on without it.
     */
    Rumor readOrWrite(Codec codec);

    /**
     * A statement about a member's health. The higher generation (raised on restart) wins, then the
     * higher incarnation (raised to refute a suspicion), then the later {@link MemberStatus}. The
     * result therefore does not depend on the order in which rumors arrive.
     */
    sealed interface StatusRumor extends Rumor {
        long incarnation();

        MemberStatus status();

        /** The node that reports a failure, or null for ALIVE and LEFT. */
        default @Nullable NodeId reporter() {
            return null;
        }

        /** The reporter's evidence of the failure, or null for ALIVE and LEFT. */
        default @Nullable FailureEvidence evidence() {
            return null;
        }

        /**
         * Returns the seconds since the member died or left, or 0 for a live member. The age does
         * not affect which of two rumors wins in {@link #compareTo}.
         */
        default long ageSeconds() {
            return 0;
        }

        /**
         * Returns a positive number if this rumor overrides the given status, a negative number if
         * this rumor is outdated, or 0 if they are equal.
         */
        default int compareTo(long generation, long incarnation, MemberStatus status) {
            if (about().generation() != generation) {
                return Long.compare(about().generation(), generation);
            }
            return incarnation() != incarnation ? Long.compare(incarnation(), incarnation) : status().compareTo(status);
        }
    }

    /** A member's own announcement that it is alive. */
    record Alive(NodeId about, long incarnation) implements StatusRumor {
        @Override
        public MemberStatus status() {
            return MemberStatus.ALIVE;
        }

        @Override
        public Rumor readOrWrite(Codec codec) {
            return new Alive(codec.node(about), codec.varint(incarnation));
        }
    }

    /**
     * A rumor that a member may have failed, because it did not answer a probe by the node {@code
     * reporter}.
     */
    record Suspect(NodeId about, long incarnation, NodeId reporter, FailureEvidence evidence) implements StatusRumor {

        @Override
        public MemberStatus status() {
            return MemberStatus.SUSPECT;
        }

        @Override
        public Rumor readOrWrite(Codec codec) {
            return new Suspect(
                    codec.node(about),
                    codec.varint(incarnation),
                    codec.node(reporter),
                    codec.constant(evidence, FailureEvidence.NO_REPLY));
        }
    }

    /**
     * The member is dead: it did not refute a suspicion in time, or its process has provably ended.
     *
     * @param evidence what the reporter saw
     * @param secondReporter set if the member refused connections from both {@code reporter} and a
     *     second node. Receivers then believe the rumor at once, instead of first suspecting the
     *     member
     */
    record Dead(
            NodeId about,
            long incarnation,
            NodeId reporter,
            long ageSeconds,
            FailureEvidence evidence,
            @Nullable NodeId secondReporter)
            implements StatusRumor {

        @Override
        public MemberStatus status() {
            return MemberStatus.DEAD;
        }

        @Override
        public Rumor readOrWrite(Codec codec) {
            return new Dead(
                    codec.node(about),
                    codec.varint(incarnation),
                    codec.node(reporter),
                    codec.varint(ageSeconds),
                    codec.constant(evidence, FailureEvidence.NO_REPLY),
                    codec.optional(secondReporter, Codec.ANY_NODE, codec::node));
        }
    }

    /** A member's own announcement that it is leaving the cluster gracefully. */
    record Left(NodeId about, long incarnation, long ageSeconds) implements StatusRumor {
        @Override
        public MemberStatus status() {
            return MemberStatus.LEFT;
        }

        @Override
        public Rumor readOrWrite(Codec codec) {
            return new Left(codec.node(about), codec.varint(incarnation), codec.varint(ageSeconds));
        }
    }

    /** A statement about a member's metadata. The higher version wins. */
    sealed interface MetadataRumor extends Rumor {
        long version();
    }

    /** Metadata of a member, still encoded: only nodes that do not have it yet read it. */
    record Metadata(NodeId about, long version, byte[] content) implements MetadataRumor {
        @Override
        public Rumor readOrWrite(Codec codec) {
            return new Metadata(
                    codec.node(about), codec.varint(version), codec.bytes(content, Limits.NODE_METADATA_BYTES));
        }
    }

    /**
     * The version of a member's metadata, without the metadata itself. Saves space in UDP packets
     * and in syncs. Receivers that lack this version request the metadata.
     */
    record MetadataVersion(NodeId about, long version) implements MetadataRumor {
        @Override
        public Rumor readOrWrite(Codec codec) {
            return new MetadataVersion(codec.node(about), codec.varint(version));
        }
    }

    /**
     * The changes of a member's metadata from version {@code base} to {@code version}. A node that
     * cannot apply the changes treats this rumor as a {@link MetadataVersion}, which only says that
     * a new version exists.
     *
     * @param hash the {@linkplain MemberMetadata#hash hash} of the metadata after the changes
     */
    record MetadataDelta(NodeId about, long base, long version, long hash, List<RecordUpdate> updates)
            implements MetadataRumor {

        /** Returns the number of bytes that the updates take up in a packet. */
        public int contentBytes() {
            return updates.stream().mapToInt(RecordUpdate::size).sum();
        }

        @Override
        public Rumor readOrWrite(Codec codec) {
            return new MetadataDelta(
                    codec.node(about),
                    codec.varint(base),
                    codec.varint(version),
                    codec.int64(hash),
                    codec.list(updates, RecordUpdate.ANY, it -> it.readOrWrite(codec)));
        }
    }

    /**
     * One entry of a {@link MetadataDelta}.
     *
     * @param value the new bytes of the record, or null if the record was removed
     */
    record RecordUpdate(RecordKey key, byte @Nullable [] value) {
        private static final RecordUpdate ANY = new RecordUpdate(new RecordKey(0, 0), null);

        private int size() {
            int length = value == null ? 0 : value.length;
            return Codec.varintBytes(key.tag()) + Codec.varintBytes(length + 1) + length;
        }

        private RecordUpdate readOrWrite(Codec codec) {
            return new RecordUpdate(
                    RecordKey.ofTag(codec.varint(key.tag())), codec.payload(value, Limits.NODE_METADATA_BYTES));
        }
    }
}
