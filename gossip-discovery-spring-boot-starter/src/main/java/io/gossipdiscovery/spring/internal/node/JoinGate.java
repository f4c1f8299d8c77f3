package io.gossipdiscovery.spring.internal.node;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a starting application may become ready, although callers might not find it. A
 * rollout removes the old instances as soon as the new ones are ready.
 *
 * <p>A timeout cannot tell a firewall from a stale DNS answer, so only the platform's list of ready
 * nodes can hold an application back for good. This class has no clock and does no I/O.
 */
final class JoinGate {

    /** The longest wait for seeds if the platform does not say which nodes are ready. */
    static final Duration SEED_WAIT = Duration.ofSeconds(30);

    /**
     * For this long, the answer that no node is ready may be stale. The DNS server of Kubernetes
     * caches it for 30 s, and the JVM asks again only every 10 s.
     */
    static final Duration STALE_DNS = Duration.ofSeconds(35);

    /**
     * What the node can find out. Each answer may need I/O, so the gate asks only if it matters.
     */
    interface Facts {
        /**
         * Returns whether the node has received a peer's member list, or has no seed other than
         * itself.
         */
        boolean hasView();

        ReadyNodes readyNodes();

        /** Returns whether the node has seeds, and none of their names has an address. */
        boolean areSeedsUnknown();

        /**
         * Returns whether a seed may be running without being a member. A seed that refuses
         * connections is known not to run.
         */
        boolean hasUnexplainedSeed();

        /**
         * Returns whether the node has instances and peers, but none has reached its address. If
         * some peers are ready, only they count, because new nodes may share one NAT.
         */
        boolean isUnreachable();
    }

    /** What the ready seeds say about the other nodes. */
    enum ReadyNodes {
        NOT_CONFIGURED,
        NONE,
        NOT_JOINED,
        JOINED
    }

    /** Why the application is not ready yet. */
    enum Reason {
        READY_NODES_NOT_JOINED,
        NO_DNS,
        READY_NODES_UNCERTAIN,
        SEEDS_SILENT,
        UNREACHABLE
    }

    private final boolean isAutomatic;
    private Duration distrustDnsUntil;

    /**
     * Creates the gate for one start.
     *
     * @param isAutomatic whether the gate also waits for silent seeds and for a peer to reach this
     *     node. Otherwise, only the ready seeds count
     * @param now the time since the start of the node
     */
    JoinGate(boolean isAutomatic, Duration now) {
        this.isAutomatic = isAutomatic;
        distrustDnsUntil = now.plus(STALE_DNS);
    }

    /**
     * Returns why the application must wait, or empty if it may become ready.
     *
     * @param now the time since the start of the node
     */
    Optional<Reason> reasonToWait(Facts facts, Duration now) {
        return reasonNotJoined(facts, now)
                .or(() -> when(isAutomatic && facts.isUnreachable(), Reason.UNREACHABLE));
    }

    private Optional<Reason> reasonNotJoined(Facts facts, Duration now) {
        return switch (facts.readyNodes()) {
            case JOINED -> Optional.empty();
            case NOT_JOINED -> {
                distrustDnsUntil = now.plus(STALE_DNS);
                yield Optional.of(Reason.READY_NODES_NOT_JOINED);
            }
            case NONE -> {
                if (facts.areSeedsUnknown()) {
                    distrustDnsUntil =
                            // The two DNS names may start to resolve at different times.
                            now.plus(STALE_DNS);
                    yield Optional.of(Reason.NO_DNS);
                }
                yield when(
                        now.compareTo(distrustDnsUntil) < 0 && facts.hasUnexplainedSeed(),
                        Reason.READY_NODES_UNCERTAIN);
            }
            case NOT_CONFIGURED ->
                    when(
                            isAutomatic
                                    && now.compareTo(SEED_WAIT) < 0
                                    && !facts.hasView()
                                    && (facts.areSeedsUnknown() || facts.hasUnexplainedSeed()),
                            Reason.SEEDS_SILENT);
        };
    }

    private static Optional<Reason> when(boolean applies, Reason reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
