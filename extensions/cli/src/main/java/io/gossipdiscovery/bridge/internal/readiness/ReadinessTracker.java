package io.gossipdiscovery.bridge.internal.readiness;

import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether a starting bridge knows enough of the cluster to serve its list of services, by
 * the rules in {@link Readiness}. Once the bridge is ready, it stays ready. Thread-safe.
 */
public final class ReadinessTracker {

    /** The interval at which a bridge that is not ready looks at its cluster. */
    private static final long INTERVAL_MILLIS = 50;

    /**
     * How long to wait for the remaining members after finding the first peer. That peer may be a
     * seed that has just restarted, and knows no services until the other nodes reconnect to it.
     */
    public static final long REUNION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BridgeContext context;
    private final Node node;
    private final long startNanos = System.nanoTime();
    private volatile boolean isReady;
    private volatile long aloneNanos = startNanos - REUNION_NANOS;

    public ReadinessTracker(BridgeContext context) {
        this.context = context;
        node = context.node();
        context.loop().execute(this::look);
    }

    /** Updates the readiness periodically, even while no client sends a request. */
    private void look() {
        if (!isReady()) {
            context.loop().schedule(this::look, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    public boolean isReady() {
        if (!isReady && facts().isReady(age())) {
            isReady = true;
        }
        return isReady;
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private Readiness facts() {
        // Read the status before the members. In the opposite order, the join could finish in
        // between, and an incomplete member list would be taken as complete.
        JoinStatus join = node.diagnostics().joinStatus();
        List<Member> live =
                node.members().stream().filter(it -> it.status().isLive()).toList();
        if (live.size() == 1 && !join.isJoining() && !join.isWholeCluster()) {
            aloneNanos = System.nanoTime();
        }
        boolean lacksPeers = System.nanoTime() - aloneNanos < REUNION_NANOS;
        return new Readiness(
                join.isJoining(),
                lacksPeers,
                !live.stream().allMatch(Member::isVisible),
                node.catalog().services().isEmpty());
    }
}
