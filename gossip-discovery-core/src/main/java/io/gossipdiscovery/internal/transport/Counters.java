package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts packets and protocol events. Only the event loop may write; any thread may read. */
public final class Counters implements SwimListener {
    /** The general counters. Rejected packets are counted separately, per {@link DropReason}. */
    public enum Count {
        UDP_RECEIVED,
        UDP_SENT,
        /** UDP packets dropped because they were too large or the send queue was full. */
        UDP_DROPPED,
        /** UDP packets not sent because the operating system reported an error. */
        UDP_FAILED,
        UDP_BYTES_RECEIVED,
        UDP_BYTES_SENT,
        TCP_RECEIVED,
        TCP_SENT,
        /** TCP packets dropped because they were too large or too many connections were open. */
        TCP_DROPPED,
        /** TCP packets not sent because connecting or writing failed or timed out. */
        TCP_FAILED,
        TCP_BYTES_RECEIVED,
        TCP_BYTES_SENT,
        /** Probes that this node received from other nodes. */
        PROBES_RECEIVED,
        PROBES_ANSWERED,
        PROBES_FAILED,
        SUSPICIONS_RAISED,
        SUSPICIONS_REFUTED,
        /** Number of times this node refuted a rumor that it had failed. */
        REFUTATIONS,
        /** Members that this node declared dead. */
        DEATHS_DECLARED,
        SYNCS,
        /** Changes of this node's metadata that were delayed and batched by the rate limit. */
        METADATA_THROTTLED,
        /** Rounds of gossip delayed by the limit on bytes per second. */
        GOSSIP_THROTTLED,
        LIFELINES_OPENED,
        LIFELINES_BROKEN,
        /** Unexpected exceptions in the protocol, its listeners or the transport. Should be 0. */
        FAILURES
    }

    private static final Count[] COUNTS = Count.values();
    private static final DropReason[] REJECTIONS = DropReason.values();

    /** The names of the {@link #values}. */
    private static final List<String> NAMES = Stream.concat(
                    Stream.of(COUNTS)
                            .map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '.')),
                    Stream.of(REJECTIONS).map(Counters::name))
            .toList();

    private final AtomicLongArray values = new AtomicLongArray(COUNTS.length + REJECTIONS.length);

    /** Returns all counters by name, such as {@code udp.sent} or {@code rejected.cluster}. */
    public SortedMap<String, Long> snapshot() {
        TreeMap<String, Long> snapshot = new TreeMap<>();
        NAMES.forEach(it -> snapshot.put(it, get(it)));
        return Collections.unmodifiableSortedMap(snapshot);
    }

    public long get(String name) {
        return values.get(NAMES.indexOf(name));
    }

    /** Returns the name of the counter of packets that were rejected for this reason. */
    public static String name(DropReason reason) {
        return "rejected." + reason.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the number of bytes that were sent and received. */
    public long bytes() {
        return values.get(Count.UDP_BYTES_SENT.ordinal())
                + values.get(Count.UDP_BYTES_RECEIVED.ordinal())
                + values.get(Count.TCP_BYTES_SENT.ordinal())
                + values.get(Count.TCP_BYTES_RECEIVED.ordinal());
    }

    /** Adds to a counter. Called on the event loop. */
    public void add(Count count, long amount) {
        add(count.ordinal(), amount);
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        add(COUNTS.length + reason.ordinal(), 1);
    }

    @Override
    public void probedBy(NodeId member) {
        add(Count.PROBES_RECEIVED, 1);
    }

    @Override
    public void probeEnded(ProbeResult report) {
        add(report.isAnswered() ? Count.PROBES_ANSWERED : Count.PROBES_FAILED, 1);
    }

    @Override
    public void snapshotChanged(@Nullable MemberSnapshot before, @Nullable MemberSnapshot after) {
        if (before == null || after == null || !before.id().equals(after.id())) {
            return;
        }
        boolean wasSuspect = before.status() == MemberStatus.SUSPECT;
        if (!wasSuspect && after.status() == MemberStatus.SUSPECT) {
            add(Count.SUSPICIONS_RAISED, 1);
        } else if (wasSuspect && after.status() == MemberStatus.ALIVE) {
            add(Count.SUSPICIONS_REFUTED, 1);
        }
    }

    @Override
    public void suspicionRefuted(Rumor.StatusRumor suspicion, long newIncarnation) {
        add(Count.REFUTATIONS, 1);
    }

    @Override
    public void memberDeclaredDead(Rumor.Dead dead, boolean isOurDecision) {
        add(Count.DEATHS_DECLARED, isOurDecision ? 1 : 0);
    }

    @Override
    public void syncStarted() {
        add(Count.SYNCS, 1);
    }

    @Override
    public void metadataThrottled() {
        add(Count.METADATA_THROTTLED, 1);
    }

    @Override
    public void gossipThrottled() {
        add(Count.GOSSIP_THROTTLED, 1);
    }

    private void add(int index, long amount) {
        values.lazySet(index, values.getPlain(index) + amount);
    }
}
