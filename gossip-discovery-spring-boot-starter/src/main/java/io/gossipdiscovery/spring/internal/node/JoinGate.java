package io.gossipdiscovery.spring.internal.node;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a starting application may report readiness. If it did so before joining the
 * cluster, a rollout would remove the old instances while callers cannot find the new ones.
 *
 * <p>A seed that does not reply delays readiness only for a limited time, because its DNS entry may
 * be stale. In contrast, {@code join.ready-seeds} lists nodes that a platform such as Kubernetes
 * knows to be ready. While there are such nodes, the application waits without a time limit until
 * it has joined one of them.
 *
 * <p>This class has no clock and does no I/O.
 */
final class JoinGate {

    /**
     * The maximum time for which unresponsive seeds delay the application's readiness. It applies
     * if {@code join.ready-seeds} is not set.
     */
    static final Duration SEED_WAIT = Duration.ofSeconds(30);

    /**
     * How long DNS may keep reporting that no node is ready after one has become ready. The DNS
     * server of Kubernetes caches that response for 30 s, and the JVM asks again only every 10 s.
     */
    static final Duration STALE_DNS = Duration.ofSeconds(35);

    /**
     * The inputs for the readiness decision. Each method may do I/O, so it is called only if its
     * result matters.
     */
    interface Facts {
        /**
         * Returns whether the node has received a peer's member list, or has no seed other than
         * itself.
         */
        boolean hasView();

        ReadyNodes readyNodes();

        /** Returns whether seeds are configured, but none of them resolves to an IP address. */
        boolean areSeedsUnknown();

        /**
         * Returns whether any seed is missing from the member list for an unknown reason. A seed
         * that refuses connections does not count, because it is evidently not running.
         */
        boolean hasUnexplainedSeed();

        /**
         * Returns whether the node has instances and peers, but no peer has reached its advertised
         * address. If {@code join.ready-seeds} resolves to other nodes, one of those must have
         * reached it. Any other peer is not enough, because new nodes behind the same NAT may be
         * reachable only by each other.
         */
        boolean isUnreachable();
    }

    /**
     * Whether {@code join.ready-seeds} lists other nodes as ready, and whether this node has joined
     * one of them.
     */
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
     * Creates a gate that decides when a starting application may become ready. Each start needs a
     * new gate.
     *
     * @param isAutomatic if false, only the setting {@code join.ready-seeds} can delay readiness.
     *     If true, the application also waits for seeds that do not reply, and for a peer to reach
     *     this node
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
                            // Once DNS works again, the names in join.ready-seeds may take longer
                            // to resolve than the ordinary seeds.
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
