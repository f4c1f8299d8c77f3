package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Member;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maintains the catalog of one node. An instance may still be running after the node that announced
 * it has failed. It therefore stays in the catalog as a last resort until {@link PortChecks} shows
 * that it has stopped.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
public final class CatalogKeeper {
    /** How often to call {@link #advance} while the keeper is not {@linkplain #isIdle idle}. */
    public static final Duration TICK = Duration.ofMillis(100);

    private final PortChecks checks = new PortChecks();

    /**
     * When this node noticed that another node, such as a bridge, had stopped and left instances or
     * site links behind in the catalog. After {@link MemberCatalog#ORPHAN_TIME}, those instances
     * are marked as suspect and the map entry is removed.
     */
    private final Map<MemberCatalog.HolderEnd, Long> endedNanos = new HashMap<>();

    private MemberCatalog catalog = MemberCatalog.EMPTY;
    private List<Member> members = List.of();

    public MemberCatalog catalog() {
        return catalog;
    }

    /**
     * Updates the catalog from the latest member list, which starts with this node. Call {@link
     * #advance} afterwards.
     */
    public void update(List<Member> latest, long nowNanos) {
        MemberCatalog next = catalog.next(members, latest);
        next.holderEndsSince(catalog).forEach(it -> endedNanos.put(it, nowNanos));
        members = latest;
        if (!checks.isEmpty() && next != catalog) {
            next.arrivalsSince(catalog).forEach(checks::replacedBy);
        }
        set(next, nowNanos);
    }

    /**
     * Applies the timeouts that have expired, and returns the port checks that should start now.
     */
    public List<PortChecks.Check> advance(long nowNanos) {
        MemberCatalog next = catalog.without(checks.ended(nowNanos));
        for (MemberCatalog.HolderEnd end : List.copyOf(endedNanos.keySet())) {
            if (nowNanos - endedNanos.getOrDefault(end, nowNanos)
                    >= MemberCatalog.ORPHAN_TIME.toNanos()) {
                endedNanos.remove(end);
                next = next.afterOrphanTime(end, members);
            }
        }
        if (next != catalog) {
            set(next, nowNanos);
        }
        return checks.start(nowNanos);
    }

    /** Records the result of a port check. */
    public void checked(PortChecks.Check check, TcpProbe.Result result, long nowNanos) {
        if (checks.end(check, result, nowNanos)) {
            MemberCatalog next = catalog.without(checks.ended(nowNanos));
            if (next == catalog) {
                catalog = catalog.withPortChecks(checks.verdicts());
            } else {
                set(next, nowNanos);
            }
        }
    }

    /**
     * Returns whether no port checks or timeouts are pending, so that {@link #advance} need not be
     * called until the members change.
     */
    public boolean isIdle() {
        return checks.isEmpty() && endedNanos.isEmpty();
    }

    private void set(MemberCatalog next, long nowNanos) {
        List<CatalogEntry> doubtful = next.doubtful();
        int peers = doubtful.isEmpty() ? 0 : replyingPeers();
        checks.update(doubtful, peers, nowNanos);
        catalog = next.withPortChecks(checks.verdicts());
    }

    private int replyingPeers() {
        return (int)
                members.stream()
                        .skip(1)
                        .filter(it -> it.status().isLive() && !it.isUnresponsive())
                        .count();
    }
}
