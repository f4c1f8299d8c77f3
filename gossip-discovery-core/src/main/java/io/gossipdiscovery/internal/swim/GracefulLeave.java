package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.swim.events.Publisher;
import io.gossipdiscovery.internal.swim.gossip.PropagationTracker;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.sync.Joiner;

/**
 * Lets this node leave the cluster, after all members have confirmed its events. A node that has
 * published events right after its start first joins the cluster.
 */
final class GracefulLeave {
    /** Time between two checks whether the events are confirmed. */
    private static final long CHECK_NANOS = 5_000_000;

    private final SwimContext context;
    private final Membership membership;
    private final Joiner joiner;
    private final PropagationTracker propagation;
    private final Publisher publisher;
    private boolean hasStarted;

    GracefulLeave(
            SwimContext context,
            Membership membership,
            Joiner joiner,
            PropagationTracker propagation,
            Publisher publisher) {
        this.context = context;
        this.membership = membership;
        this.joiner = joiner;
        this.propagation = propagation;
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
                        && (joiner.expectsMembers() || !publisher.unconfirmedMembers().isEmpty());
        if (mustWait && context.timers().elapsedNanos() < endNanos) {
            context.timers().schedule(CHECK_NANOS, () -> leaveIfReady(endNanos));
            return;
        }
        publisher.giveUp();
        membership.localMember().leave();
        propagation.stop();
    }
}
