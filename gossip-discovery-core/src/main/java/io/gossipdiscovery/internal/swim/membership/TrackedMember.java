package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about one member. Only this package changes its status, metadata and id,
 * through {@link MemberList#update}.
 */
public final class TrackedMember {
    NodeId id;
    MemberStatus status;
    long incarnation;

    /** Reporters and deadline of the current suspicion, or null if the member is not SUSPECT. */
    @Nullable
    Suspicion suspicion;

    /** The rumor that declared the member dead, or null if it is not DEAD. */
    Rumor.@Nullable Dead death;

    /** When the member died or left. Has no meaning while the member is ALIVE or SUSPECT. */
    long diedOrLeftNanos;

    /**
     * The timer that removes this member from the member list some time after it has become DEAD or
     * LEFT.
     */
    Timers.@Nullable Timer forgetTimer;

    /** Whether the gossip port has accepted or refused a connection of this node since the member fell silent. */
    boolean hasPortAnswered;

    /** Index in {@link MemberList#live}, or -1 if the member is not in that list. */
    int liveIndex = -1;

    /** Version and size of the latest metadata if the memory limit rejected it, else null. */
    MetadataLimit.@Nullable Refused refused;

    /** Cached result of {@link #snapshot}, or null after a change. */
    @Nullable
    MemberSnapshot snapshot;

    private @Nullable MemberMetadata metadata;

    /** The estimated memory that the metadata needs, in its encoded and its decoded form. */
    private int heapBytes;

    /**
     * The recent changes to the member's metadata, from which deltas are built. Null if the
     * metadata is small.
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
        return status == MemberStatus.LEFT || death != null && death.evidence() == FailureEvidence.CONNECTION_REFUSED;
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

    /** Returns the member's records, or null if they have not arrived yet. */
    public @Nullable MemberMetadata metadata() {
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
     * Returns whether metadata that this node does not {@linkplain #knows know} should replace its
     * copy. Normally the newer version wins.
     *
     * <p>If the versions are equal but the contents differ, one copy is forged. The higher hash
     * then wins, so that all nodes choose the same copy. If that is the forgery, it reaches the
     * member itself, which overrides it with a new version.
     */
    boolean isReplacedBy(MemberMetadata other) {
        return other.version() > metadataVersion() || other.hash() > metadataHash();
    }

    /** Returns whether the rumor is older than what this node has, or an exact copy of it. */
    boolean knows(Rumor.Metadata rumor) {
        if (rumor.about().generation() != id.generation()) {
            return rumor.about().generation() < id.generation();
        }
        return rumor.version() < metadataVersion()
                || rumor.version() == metadataVersion()
                        && metadata != null
                        && Arrays.equals(rumor.content(), metadataRumor().content());
    }

    /**
     * Returns the hash of the latest metadata received from the member, even if the memory limit
     * rejected it, or 0 if none has arrived.
     */
    private long metadataHash() {
        if (refused != null) {
            return refused.hash();
        }
        return metadata == null ? 0 : metadata.hash();
    }

    /**
     * Returns the wire versions that the member speaks, or null if this node does not have its
     * metadata.
     */
    public @Nullable WireVersions wireVersions() {
        return metadata == null ? null : metadata.wireVersions();
    }

    /** Size of the encoded metadata. */
    public int metadataBytes() {
        return metadata == null ? 0 : metadata.size();
    }

    int heapBytes() {
        return heapBytes;
    }

    /** Returns the full metadata as a rumor. Throws if there is none. */
    public Rumor.Metadata metadataRumor() {
        return Objects.requireNonNull(metadata, "no metadata").toRumor(id);
    }

    /**
     * Returns the update for a peer that has an older version of this member's metadata: a delta if
     * one is available and much smaller, and otherwise the full metadata. Throws if this node has
     * no metadata for the member.
     *
     * @param base the version that the peer has, or 0 for none
     */
    public Rumor.MetadataRumor metadataRumorFrom(long base) {
        return Objects.requireNonNullElseGet(deltaFrom(base), this::metadataRumor);
    }

    /**
     * Returns the changes since a version, or null if they are unknown or not much smaller than the
     * full metadata.
     */
    public Rumor.@Nullable MetadataDelta deltaFrom(long base) {
        Rumor.MetadataDelta delta = log == null || metadata == null ? null : log.deltaFrom(base, id, metadata);
        return delta != null && delta.contentBytes() < metadataBytes() / 2 ? delta : null;
    }

    /**
     * Returns the version of this member's metadata that this node has, so that a peer can send
     * only the changes since then. Returns 0 if this node must request the full metadata instead.
     */
    public long deltaBase() {
        return metadata == null || metadata.size() <= MetadataLog.SMALL_BYTES || needsWholeMetadata
                ? 0
                : metadata.version();
    }

    /**
     * Applies a delta and returns the resulting metadata, or null if the delta is outdated or does
     * not match the local copy.
     */
    @Nullable
    MemberMetadata apply(Rumor.MetadataDelta delta) {
        if (metadata == null || deltaBase() < Math.max(1, delta.base()) || delta.version() <= metadataVersion()) {
            return null;
        }
        MemberMetadata result = metadata.apply(delta);
        needsWholeMetadata = result == null;
        return result;
    }

    /** Returns the member's current status as a rumor. */
    public Rumor.StatusRumor statusRumor(long nowNanos) {
        // Round the age up, so that passing the rumor on never extends the time for which a dead
        // member is remembered.
        long ageSeconds = (nowNanos - diedOrLeftNanos + Membership.NANOS_PER_SECOND - 1) / Membership.NANOS_PER_SECOND;
        if (suspicion != null) {
            return suspicion.rumor(id, incarnation);
        }
        if (death != null) {
            return new Rumor.Dead(
                    id, incarnation, death.reporter(), ageSeconds, death.evidence(), death.secondReporter());
        }
        return status == MemberStatus.LEFT
                ? new Rumor.Left(id, incarnation, ageSeconds)
                : new Rumor.Alive(id, incarnation);
    }

    public MemberSnapshot snapshot() {
        if (snapshot == null) {
            snapshot = new MemberSnapshot(
                    id, status, incarnation, metadata, suspicion != null && suspicion.isCredible, isSilent());
        }
        return snapshot;
    }

    /** Returns whether the member is SUSPECT or DEAD, and its gossip port neither accepts nor refuses connections. */
    boolean isSilent() {
        return evidence() == FailureEvidence.NO_REPLY && !hasPortAnswered;
    }

    /** Returns why the member is SUSPECT or DEAD, or null if it is neither. */
    @Nullable
    FailureEvidence evidence() {
        return suspicion != null ? suspicion.evidence() : death != null ? death.evidence() : null;
    }

    /** Returns how long ago this node last exchanged packets with the member. */
    public MemberTraffic traffic(long nowNanos) {
        return new MemberTraffic(
                id,
                contact().traffic(TransportKind.UDP).ages(nowNanos),
                contact().traffic(TransportKind.TCP).ages(nowNanos));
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

    void setMetadata(MemberMetadata next, int heapBytes) {
        if (metadata == null || metadata.size() <= MetadataLog.SMALL_BYTES || metadata.version() >= next.version()) {
            log = null;
        } else {
            log = log != null ? log : new MetadataLog();
            log.add(metadata.version(), next.changesSince(metadata));
        }
        this.needsWholeMetadata = false;
        this.metadata = next;
        this.heapBytes = heapBytes;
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
        heapBytes = 0;
        refused = null;
    }
}
