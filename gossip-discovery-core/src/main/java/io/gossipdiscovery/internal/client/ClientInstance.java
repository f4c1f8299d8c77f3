package io.gossipdiscovery.internal.client;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.catalog.UnconfirmedInstances;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.NodeId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An instance that a client knows. While no seed confirms it, the client weighs the seed's doubt against its own calls and
 * checks, because the fault may lie in the seed or in the seed's network. Not thread-safe.
 */
final class ClientInstance {

    /** How long an instance that no seed lists stays a last resort, unless its port has accepted every check. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(90);

    /** The time between two checks of the port. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The latest entry that a seed has sent. */
    CatalogEntry entry;

    /** That seed. */
    NodeId source;

    /** Whether a trusted seed has listed the instance, so that it belongs to the running cluster. */
    boolean isOfCluster;

    /** Whether the seed that the client follows lacks the instance. */
    boolean isMissing;

    /** Whether a seed has lost contact with the node, as opposed to having seen the instance leave. */
    boolean isLost;

    private @Nullable Result port;
    private boolean wasSilent;
    private long checkedNanos;
    private @Nullable Long downNanos;

    ClientInstance(CatalogEntry entry, NodeId source) {
        this.entry = entry;
        this.source = source;
    }

    boolean isDoubted() {
        return isMissing || entry.state().mayHaveStopped();
    }

    /** A refusal is final, because whatever opens the port later is another process. */
    boolean needsCheck(CalledServices calls, long nowNanos) {
        return isDoubted()
                && entry.isUp()
                && entry.instance().canBeProbed()
                && port != Result.REFUSED
                && (port == null
                        || nowNanos - checkedNanos >= CHECK_NANOS
                        || (port == Result.ACCEPTED && failsCalls(calls, nowNanos)));
    }

    private boolean failsCalls(CalledServices calls, long nowNanos) {
        return calls.of(entry.instance().service()).anyMatch(it -> it.isFailing(Target.of(entry.instance()), nowNanos));
    }

    /** Returns the time since the last check, which is the longest possible if there was none. */
    long checkAgeNanos(long nowNanos) {
        return port == null ? Long.MAX_VALUE : nowNanos - checkedNanos;
    }

    void checked(Result result, long nowNanos) {
        port = result;
        wasSilent |= result == Result.NO_REPLY;
        checkedNanos = nowNanos;
    }

    /**
     * Returns the entry for the client's catalog, or empty if the instance has ended.
     *
     * @param isTrusted whether the seed's doubt counts, because it is in contact with the running cluster
     */
    Optional<CatalogEntry> decide(boolean isTrusted, CalledServices calls, long nowNanos) {
        if (!isDoubted()) {
            port = null;
            wasSilent = false;
            downNanos = null;
            return Optional.of(entry);
        }
        if (port == Result.REFUSED) {
            return isMissing ? Optional.empty() : Optional.of(as(InstanceState.REFUSING_CONNECTIONS));
        }
        boolean isServing = calls.of(entry.instance().service())
                .anyMatch(it -> it.isServing(Target.of(entry.instance()), nowNanos));
        boolean isFailing = port == Result.NO_REPLY || failsCalls(calls, nowNanos);
        // A port that comes back without its node may be another program.
        boolean mayBeOther = isTrusted && isMissing && wasSilent;
        if ((isServing && !mayBeOther) || (!isTrusted && !isFailing)) {
            downNanos = null;
            // Any other status stays, because a fault of discovery lifts no restriction.
            return Optional.of(entry.isUp() ? as(InstanceState.UP) : entry);
        }
        downNanos = downNanos == null ? nowNanos : downNanos;
        long expiryNanos = port == Result.ACCEPTED && !wasSilent ? UnconfirmedInstances.EXPIRY.toNanos() : EXPIRY_NANOS;
        if (isMissing && nowNanos - downNanos >= expiryNanos) {
            return Optional.empty();
        }
        // A port that refuses the seed may still be open for this client.
        boolean isLastResort = isMissing || entry.state() == InstanceState.REFUSING_CONNECTIONS;
        return Optional.of(entry.isUp() && isLastResort ? as(InstanceState.UNREACHABLE) : entry);
    }

    private CatalogEntry as(InstanceState state) {
        return new CatalogEntry(entry.node(), entry.instance(), state, entry.isRegistered(), false, false);
    }
}
