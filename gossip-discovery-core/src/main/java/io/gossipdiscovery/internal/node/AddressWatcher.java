package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Decides when a node gives up an address that its machine has lost, and finds the next one. Only the supervisor's
 * thread uses it.
 */
final class AddressWatcher {
    /** How long an address must be gone. After a short loss of the link, the same address usually returns. */
    static final Duration ABSENCE = Duration.ofSeconds(30);

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private boolean isGone;
    private boolean isLost;
    private long goneNanos;
    private Future<?> search = CompletableFuture.completedFuture(null);

    /** Records whether the machine has the address, and returns whether it has been gone for {@link #ABSENCE}. */
    boolean isLost(boolean isPresent, long nowNanos) {
        goneNanos = isGone ? goneNanos : nowNanos;
        isGone = !isPresent;
        return isGone && nowNanos - goneNanos >= ABSENCE.toNanos();
    }

    /**
     * If the address is lost, looks for one of the same family from which a connection to another node succeeds. A route
     * alone would not do: while a VPN is down, the default route matches all members, and the node would keep that
     * useless address after the VPN has returned.
     *
     * @param others the addresses of the seeds and the members
     * @param executor runs the search, which blocks, and passes its result to {@code found}
     */
    void check(Address own, Supplier<Stream<Address>> others, Executor executor, Consumer<Address> found) {
        boolean wasLost = isLost;
        isLost = isLost(OwnAddresses.has(own), System.nanoTime());
        if (isLost && !wasLost) {
            log.warn(
                    "This machine no longer has the address {}. This node looks for another one that reaches a seed or a member",
                    own.host());
        }
        if (isLost && search.isDone()) {
            search = CompletableFuture.runAsync(
                    () -> others.get()
                            .filter(it -> it.isV4() == own.isV4())
                            .flatMap(it -> OwnAddresses.sourceOfConnectionTo(it).stream())
                            .findFirst()
                            .filter(it -> !OwnAddresses.has(own))
                            .ifPresent(found),
                    executor);
        }
    }
}
