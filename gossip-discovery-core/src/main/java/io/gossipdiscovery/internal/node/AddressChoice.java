package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Corrects the address that a node has chosen to advertise, when it learns the routes to others or loses that address. */
final class AddressChoice {

    private final BindAddress bind;
    private final Seeds seeds;
    private final NodeView view;
    private final NodeExecutors threads;
    private final Runnable restart;
    private final AddressWatcher watcher = new AddressWatcher();

    // Only the event loop uses these two.
    private volatile boolean hasFoundPeer;
    private volatile Future<?> check = CompletableFuture.completedFuture(null);

    /**
     * Starts with the address of {@code bind}.
     *
     * @param restart restarts the protocol at the new address
     */
    AddressChoice(BindAddress bind, Seeds seeds, NodeView view, NodeExecutors threads, Runnable restart) {
        this.bind = bind;
        this.seeds = seeds;
        this.view = view;
        this.threads = threads;
        this.restart = restart;
    }

    /** Returns whether the node restarts, because the route to these addresses uses another address of this machine. */
    boolean reconsider(List<Address> others, boolean isFinal) {
        boolean hasChanged = bind.reconsider(others, isFinal);
        if (hasChanged) {
            restart.run();
        }
        return hasChanged;
    }

    /**
     * Checks the address when another node first makes contact. Waiting until that node has joined would not work: if
     * the address is wrong, it cannot reach this one and never joins. It repeats its request, so one check at a time is
     * enough.
     */
    void contactedBy(Address other) {
        if (!hasFoundPeer && check.isDone()) {
            check = CompletableFuture.runAsync(() -> reconsider(List.of(other), false), threads.background);
        }
    }

    /** Makes the final choice. The first one may be wrong if there was no route to a seed, or the peer made contact first. */
    void peerFound() {
        if (!hasFoundPeer) {
            hasFoundPeer = true;
            threads.background.execute(() -> {
                List<Address> others = new ArrayList<>(seeds.addresses());
                List<Address> peers = peers().toList();
                if (peers.stream().anyMatch(others::contains)) {
                    // One seed has answered, and the routes to the remote ones that have not may not work.
                    others.removeIf(it -> !peers.contains(it) && !OwnAddresses.has(it));
                }
                others.addAll(peers);
                reconsider(others, true);
            });
        }
    }

    /** Moves to another address if the machine has lost this one. Only the supervisor's thread may call this. */
    void checkPresence() {
        if (bind.isDetected()) {
            watcher.check(
                    bind.advertised(1),
                    () -> Stream.concat(seeds.addresses().stream(), peers()),
                    threads.seeds,
                    next -> {
                        if (bind.moveToOneOf(List.of(next))) {
                            restart.run();
                        }
                    });
        }
    }

    private Stream<Address> peers() {
        return view.members().stream().skip(1).map(it -> it.id().address());
    }
}
