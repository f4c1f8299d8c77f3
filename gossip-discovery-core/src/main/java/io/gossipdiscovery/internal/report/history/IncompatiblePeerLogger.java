package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Logs one warning for each peer that supports none of this node's wire format versions.
 * Thread-safe.
 */
public final class IncompatiblePeerLogger implements SwimListener {
    /**
     * Maximum number of warnings in a {@link #PERIOD}. A peer whose warning is suppressed can still
     * be logged in a later period. The limit is needed because anyone can trigger a warning if the
     * cluster has no encryption key.
     */
    static final int MAX_WARNINGS = 16;

    static final Duration PERIOD = Duration.ofMinutes(10);

    /** Maximum number of peers to remember. A forgotten one can be logged again. */
    private static final int MAX_PEERS = 1024;

    private final Consumer<String> warn;
    private final LongSupplier nanoClock;
    private final Map<Address, Conflict> conflicts = new LruMap<>(MAX_PEERS);
    private long periodStartNanos;
    private int warnings;

    public IncompatiblePeerLogger(Consumer<String> warn, LongSupplier nanoClock) {
        this.warn = warn;
        this.nanoClock = nanoClock;
        this.periodStartNanos = nanoClock.getAsLong();
    }

    @Override
    public synchronized void versionsConflict(Address from, Address peer, WireVersions own, WireVersions theirs) {
        long now = nanoClock.getAsLong();
        if (now - periodStartNanos >= PERIOD.toNanos()) {
            periodStartNanos = now;
            warnings = 0;
        }
        Conflict last = conflicts.get(peer);
        boolean wasLogged = last != null && last.isLogged && last.theirs.equals(theirs);
        boolean mustLog = !wasLogged && warnings < MAX_WARNINGS;
        Conflict conflict = new Conflict(theirs, wasLogged || mustLog);
        conflicts.put(peer, conflict);
        if (mustLog) {
            warnings++;
            warn.accept("Cannot exchange packets with " + peer + ": " + own.explainConflict(theirs, "this node"));
        }
    }

    private record Conflict(WireVersions theirs, boolean isLogged) {}
}
