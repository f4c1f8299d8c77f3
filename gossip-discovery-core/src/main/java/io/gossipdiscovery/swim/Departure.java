package io.gossipdiscovery.swim;

import io.gossipdiscovery.swim.events.Publisher;
import io.gossipdiscovery.swim.membership.Membership;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.sync.Sync;

/**
 * Lets this node leave the cluster, after all members have confirmed its events. A node that has
 * published events right after its start first joins the cluster.
 */
final class Departure {
    /** Time between two checks whether the events are confirmed. */
    private static final long CHECK_NANOS = 5_000_000;

    private final SwimContext context;
    private final Membership membership;
    private final Sync sync;
    private final Publisher publisher;
    private boolean hasStarted;

    Departure(SwimContext context, Membership membership, Sync sync, Publisher publisher) {
        this.context = context;
        this.membership = membership;
        this.sync = sync;
        this.publisher = publisher;
    }

    /** Starts to leave. After {@code waitNanos}, leaves even if events are not confirmed. */
    void start(long waitNanos) {
        if (!hasStarted) {
            hasStarted = true;
            leaveIfReady(context.timers().elapsedNanos() + waitNanos);
        }
    }

    private void leaveIfReady(long endNanos) {
        boolean mustWait =
                publisher.hasPublished()
                        && (sync.isJoining() || !publisher.unconfirmedMembers().isEmpty());
        if (mustWait && context.timers().elapsedNanos() < endNanos) {
            context.timers().schedule(CHECK_NANOS, () -> leaveIfReady(endNanos));
            return;
        }
        publisher.giveUp();
        membership.localMember().leave();
        sync.propagation().stop();
    }
}
