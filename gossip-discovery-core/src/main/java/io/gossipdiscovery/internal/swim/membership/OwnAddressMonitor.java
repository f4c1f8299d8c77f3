package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;

import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects that other nodes cannot reach the advertised address of this node, for example because
 * the machine has got another IP address.
 *
 * <p>Such a node still gets replies, because they go to the source address of its packets. It could
 * therefore refute every suspicion and stay listed as alive, although nobody can call it. To
 * prevent that, it stops refuting if it is suspected repeatedly without receiving a ping.
 */
public final class OwnAddressMonitor {
    /**
     * How many suspicions this node refutes without receiving a ping, before it concludes that
     * peers cannot reach its address.
     */
    private static final int MAX_REFUTATIONS = 3;

    /** A node that was pinged within this many probe intervals counts as reachable. */
    private static final int RECENT_INTERVALS = 5;

    /**
     * The maximum number of recent ping senders that {@link #pingedBy()} lists. At the limit, the
     * oldest is dropped.
     */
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
            pingedBy = Stream.concat(Stream.of(sender), pingedBy.stream())
                    .limit(MAX_SENDERS)
                    .toList();
        }
        refutations = 0;
        set(true);
    }

    /** Returns the last few nodes whose pings have arrived at the advertised address. */
    public List<Address> pingedBy() {
        return pingedBy;
    }

    /**
     * Records that a peer suspects this node, and returns whether this node should announce that it
     * is alive. It should not if its advertised address seems to be unreachable.
     */
    boolean mayRefute() {
        long recentNanos = RECENT_INTERVALS * context.config().nanos(PROBE_INTERVAL);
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
