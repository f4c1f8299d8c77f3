package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;

import java.util.List;
import java.util.stream.Stream;

/**
 * Detects that other nodes cannot reach the advertised address of this node, for example because
 * the machine has got another IP address.
 *
 * <p>Such a node still gets replies, because they go to the source address of its packets. So it
 * hears each suspicion and could refute it for ever. But a refutation only proves that a node can
 * send. Only a ping proves that it can be reached.
 */
public final class OwnAddressMonitor {
    /** A node is unreachable after this many refutations without a ping in between. */
    private static final int MAX_REFUTATIONS = 3;

    /** A node that was pinged within this many probe intervals counts as reachable. */
    private static final int RECENT_INTERVALS = 5;

    /** The number of senders of pings that are remembered. A further one replaces the oldest. */
    private static final int MAX_SENDERS = 8;

    private final SwimContext context;
    private long pingedNanos;
    private List<Address> pingedBy = List.of();
    private int refutations;
    private boolean isReachable = true;

    OwnAddressMonitor(SwimContext context) {
        this.context = context;
    }

    /** Records that a ping has arrived at the advertised address. */
    public void pingReceived(Address sender) {
        pingedNanos = context.now();
        if (!pingedBy.contains(sender)) {
            pingedBy =
                    Stream.concat(Stream.of(sender), pingedBy.stream()).limit(MAX_SENDERS).toList();
        }
        refutations = 0;
        set(true);
    }

    /** Returns the last few nodes whose pings have arrived at the advertised address. */
    public List<Address> pingedBy() {
        return pingedBy;
    }

    /** Counts a suspicion of this node. Returns whether the node may refute it. */
    boolean mayRefute() {
        long recentNanos = RECENT_INTERVALS * context.config().probe().interval().toNanos();
        if (refutations < MAX_REFUTATIONS) {
            refutations++;
        } else if (context.now() - pingedNanos >= recentNanos) {
            set(false);
        }
        return isReachable;
    }

    private void set(boolean next) {
        if (next != isReachable) {
            isReachable = next;
            context.listeners().notify(l -> l.reachabilityChanged(next));
        }
    }
}
