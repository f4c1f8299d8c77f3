package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.swim.events.Publisher;
import io.gossipdiscovery.internal.swim.gossip.PropagationTracker;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.sync.Joiner;

/**
 * Delays this node's departure from the cluster until all members have acknowledged the application
 * events that it published. A node that is still joining first waits for the join to finish, so
 * that the events can be delivered.
 */
final class GracefulLeave {
    /**
     * The interval for checking whether all members have acknowledged this node's published events.
     */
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

    /**
     * Starts leaving the cluster. The node first waits at most {@code waitNanos} for members to
     * acknowledge its published events.
     */
    void start(long waitNanos) {
        if (!hasStarted) {
            hasStarted = true;
            leaveIfReady(context.timers().elapsedNanos() + waitNanos);
        }
    }

    private void leaveIfReady(long endNanos) {
        boolean mustWait = publisher.hasPublished()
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
