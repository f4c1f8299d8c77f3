package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * What this node knows about one member. Only this package changes its status, metadata and id,
 * through {@link MemberList#update}.
 */
public final class TrackedMember {
    NodeId id;
    MemberStatus status;
    long incarnation;

    /** Reporters and deadline of the current suspicion, or null if the member is not SUSPECT. */
    @Nullable Suspicion suspicion;

    /** The rumor that declared the member dead, or null if it is not DEAD. */
    Rumor.@Nullable Dead death;

    /** When the member died or left. Has no meaning while the member is ALIVE or SUSPECT. */
    long diedOrLeftNanos;

    /**
     * The timer that removes this member from the member list some time after it has become DEAD or
     * LEFT.
     */
    Timers.@Nullable Timer forgetTimer;

    /**
     * Counts how often the member recently restarted or came back from DEAD or a pause, so that an
     * unstable member can be marked as flapping. Null if none of this happened, or if counting is
     * turned off.
     */
    @Nullable FlapHistory flapHistory;

    /** Index in {@link MemberList#live}, or -1 if the member is not in that list. */
    int liveIndex = -1;

    /**
     * Position of this member's immutable copy in {@link MemberList#snapshots}. When the member
     * changes, only that entry has to be replaced.
     */
    int snapshotIndex;

    /** Version and size of the latest metadata if the memory limit rejected it, else null. */
    MetadataLimit.@Nullable Refused refused;

    /** Cached result of {@link #snapshot}, or null after a change. */
    @Nullable Member snapshot;

    private @Nullable NodeMetadata metadata;
    private byte[] encodedMetadata = {};
    private long encodedMetadataHash;
    private int countedMetadataBytes;

    /**
     * The recent changes to the member's metadata, from which deltas are built. Null unless the
     * member announces instances for other processes or links to other sites.
     */
    private @Nullable MetadataLog log;

    /**
     * Whether the full metadata must be fetched, because a delta could not be applied to the local
     * copy.
     */
    private boolean needsWholeMetadata;

    /**
     * What this node learned from exchanging packets with the member, such as when it last
     * answered. Null until needed, because a node rarely contacts most members of a large cluster.
     */
    private @Nullable PeerObservations contact;

    TrackedMember(NodeId id, MemberStatus status, long incarnation) {
        this.id = id;
        this.status = status;
        this.incarnation = incarnation;
    }

    public NodeId id() {
        return id;
    }

    public Address address() {
        return id.address();
    }

    public MemberStatus status() {
        return status;
    }

    /** Whether the member is ALIVE or SUSPECT. */
    public boolean isLive() {
        return status.isLive();
    }

    /** Returns whether the process is known to have ended: it has left, or refuses connections. */
    public boolean hasEnded() {
        return status == MemberStatus.LEFT
                || death != null && death.evidence() == FailureEvidence.CONNECTION_REFUSED;
    }

    public long incarnation() {
        return incarnation;
    }

    /** The current suspicion, or null if the member is not SUSPECT. */
    public @Nullable Suspicion suspicion() {
        return suspicion;
    }

    /**
     * Returns when the member last answered or failed this node's probes, and whether TCP to it
     * works.
     */
    public PeerObservations contact() {
        if (contact == null) {
            contact = new PeerObservations();
        }
        return contact;
    }

    /** Returns the member's labels and instances, or null if they have not arrived yet. */
    public @Nullable NodeMetadata metadata() {
        return metadata;
    }

    /**
     * Returns the latest metadata version received, or 0 if none. If the memory limit rejected that
     * version, {@link #metadata} is older or null.
     */
    public long metadataVersion() {
        if (refused != null) {
            return refused.version();
        }
        return metadata == null ? 0 : metadata.version();
    }

    /**
     * Returns whether the rumor's metadata should replace the copy that this node has. Normally the
     * newer version wins.
     *
     * <p>If the versions are equal but the contents differ, one copy is forged. The higher hash
     * then wins, so that all nodes choose the same copy. If that is the forgery, it reaches the
     * member itself, which overrides it with a new version.
     */
    boolean isReplacedBy(Rumor.Metadata rumor) {
        if (rumor.about().generation() != id.generation()) {
            return rumor.about().generation() > id.generation();
        }
        if (rumor.version() != metadataVersion()) {
            return rumor.version() > metadataVersion();
        }
        return !hasContent(rumor) && MetadataCodec.hash(rumor.content()) > metadataHash();
    }

    /** Returns whether the rumor has the same bytes as {@link #metadata}. */
    boolean hasContent(Rumor.Metadata rumor) {
        return Arrays.equals(rumor.content(), encodedMetadata);
    }

    /**
     * Returns the hash of the latest metadata received from the member, even if the memory limit
     * rejected it, or 0 if none has arrived.
     */
    private long metadataHash() {
        return refused != null ? refused.hash() : encodedMetadataHash;
    }

    /**
     * Returns the wire versions that the member speaks, or null if this node does not have its
     * metadata.
     */
    public @Nullable WireVersions wireVersions() {
        return metadata == null ? null : MetadataCodec.wireVersions(encodedMetadata);
    }

    /** Size of the encoded metadata. */
    public int metadataBytes() {
        return encodedMetadata.length;
    }

    /**
     * Returns the estimated heap bytes of this member's metadata, or 0 if the metadata is small
     * enough to be exempt from {@link MetadataLimit#MAX_BYTES}.
     */
    int countedMetadataBytes() {
        return countedMetadataBytes;
    }

    /** Returns the metadata as a rumor, in its original encoding. Throws if there is none. */
    public Rumor.Metadata metadataRumor() {
        long version = Objects.requireNonNull(metadata, "no metadata").version();
        return new Rumor.Metadata(id, version, encodedMetadata);
    }

    /**
     * Returns the update for a peer that has an older version of this member's metadata: a delta if
     * one is available and much smaller, and otherwise the full metadata. Throws if this node has
     * no metadata for the member.
     *
     * @param base the version that the peer has, or 0 for none
     */
    public Rumor.MetadataRumor metadataRumorFrom(long base) {
        Rumor.Metadata whole = metadataRumor();
        Rumor.MetadataDelta delta = log == null ? null : log.deltaFrom(base, whole);
        return delta != null && delta.contentBytes() < encodedMetadata.length / 2 ? delta : whole;
    }

    /**
     * Returns the version of this member's metadata that this node has, so that a peer can send
     * only the changes since then. Returns 0 if this node must request the full metadata instead.
     */
    public long deltaBase() {
        return metadata == null || !metadata.speaksForOthers() || needsWholeMetadata
                ? 0
                : metadata.version();
    }

    /**
     * Applies a delta and returns the resulting metadata, or null if the delta is outdated or does
     * not match the local copy.
     */
    Rumor.@Nullable Metadata apply(Rumor.MetadataDelta delta) {
        if (deltaBase() < Math.max(1, delta.base()) || delta.version() <= metadataVersion()) {
            return null;
        }
        byte[] content = MetadataLog.parts(encodedMetadata).apply(delta);
        needsWholeMetadata = content == null;
        return content == null ? null : new Rumor.Metadata(id, delta.version(), content);
    }

    /** Returns the member's current status as a rumor. */
    public Rumor.StatusRumor statusRumor(long nowNanos) {
        // Round the age up, so that passing the rumor on never extends the time for which a dead
        // member is remembered.
        long ageSeconds =
                (nowNanos - diedOrLeftNanos + Membership.NANOS_PER_SECOND - 1)
                        / Membership.NANOS_PER_SECOND;
        if (suspicion != null) {
            return suspicion.rumor(id, incarnation);
        }
        if (death != null) {
            return new Rumor.Dead(
                    id,
                    incarnation,
                    death.reporter(),
                    ageSeconds,
                    death.evidence(),
                    death.secondReporter());
        }
        return status == MemberStatus.LEFT
                ? new Rumor.Left(id, incarnation, ageSeconds)
                : new Rumor.Alive(id, incarnation);
    }

    public Member snapshot() {
        if (snapshot == null) {
            boolean isFlapping = flapHistory != null && flapHistory.isFlapping();
            snapshot =
                    new Member(
                            id,
                            status,
                            incarnation,
                            Optional.ofNullable(metadata),
                            isFlapping,
                            suspicion != null && suspicion.isCredible,
                            death != null
                                    && death.evidence() != FailureEvidence.CONNECTION_REFUSED);
        }
        return snapshot;
    }

    /**
     * Position on the hash ring. Each node keeps TCP connections to the members that follow it on
     * the ring, to notice when their processes end.
     */
    public long ringPosition() {
        return WireFormat.mix(hash(address()));
    }

    /** Hash of an address, equal on all nodes. */
    public static long hash(Address address) {
        long hash = WireFormat.mix(address.high() ^ Long.rotateLeft(address.low(), 17));
        return WireFormat.mix(hash ^ address.port());
    }

    /**
     * Returns this member's contribution to the member list hash, or 0 if DEAD or LEFT. The result
     * is the same for ALIVE and SUSPECT, so a suspicion alone does not trigger a sync.
     */
    public long hash() {
        if (!isLive()) {
            return 0;
        }
        long hash = WireFormat.mix(hash(address()) ^ Long.rotateLeft(id.generation(), 23));
        hash = WireFormat.mix(hash ^ incarnation ^ Long.rotateLeft(metadataVersion(), 41));
        return WireFormat.mix(hash ^ metadataHash());
    }

    void setMetadata(NodeMetadata metadata, byte[] encoded) {
        NodeMetadata before = this.metadata;
        if (before == null || !before.speaksForOthers() || before.version() >= metadata.version()) {
            log = null;
        } else {
            log = log != null ? log : new MetadataLog();
            log.add(metadataRumor(), encoded);
        }
        this.needsWholeMetadata = false;
        this.metadata = metadata;
        this.encodedMetadata = encoded;
        this.encodedMetadataHash = MetadataCodec.hash(encoded);
        this.countedMetadataBytes = MetadataLimit.countedBytes(metadata, encoded.length);
        this.refused = null;
    }

    /** Sets the new id of a restarted member, and clears its metadata and probe history. */
    void restart(NodeId later) {
        id = later;
        dropMetadata();
        contact = null;
    }

    void dropMetadata() {
        metadata = null;
        log = null;
        encodedMetadata = new byte[0];
        encodedMetadataHash = 0;
        countedMetadataBytes = 0;
        refused = null;
    }
}
