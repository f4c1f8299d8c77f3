package io.gossipdiscovery.spring.internal.node;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a starting application may report that it is ready. The application should join
 * the cluster first. Otherwise, a rollout would stop the old instances before callers can find the
 * new ones.
 *
 * <p>The wait for ordinary seeds has a time limit, because their DNS entries may be stale. There is
 * no time limit while {@code join.ready-seeds} resolves to an address that may run a node, because
 * a platform such as Kubernetes has confirmed that those nodes are ready.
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
     * How long to distrust a DNS response which says that the cluster has no ready node. The
     * response may be outdated, because the DNS server of Kubernetes caches it for 30 s, and the
     * JVM caches it too.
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
         * that refuses connections does not count, because it is evidently not running. A seed
         * whose lookup is pending counts until the node has found a cluster.
         */
        boolean hasUnexplainedSeed();

        /**
         * Returns whether this node has registered instances and has found peers, but no peer has
         * been able to contact it at its advertised address.
         *
         * <p>If {@code join.ready-seeds} resolves to other nodes, only contact from those nodes
         * counts. Any other peer might be behind the same NAT as this node.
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
     * @param isAutomatic whether to delay readiness while the seeds do not reply, or while no peer
     *     can reach this node. The property {@code join.ready-seeds} applies in either case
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
        return reasonNotJoined(facts, now).or(() -> when(isAutomatic && facts.isUnreachable(), Reason.UNREACHABLE));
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
