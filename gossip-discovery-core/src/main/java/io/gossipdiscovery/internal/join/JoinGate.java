package io.gossipdiscovery.internal.join;

import static io.gossipdiscovery.internal.join.JoinFacts.Fact.EMPTY_NAMES;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.HAS_READY_PEER;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.IS_SEED;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.JOINED;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.MEETS_OTHER_CLUSTER;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.NO_ADDRESS;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.REJECTED;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.REJECTED_BY_CLUSTER;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.SEED_MAY_ANSWER;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.SEED_UNASKED;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.SERVES;
import static io.gossipdiscovery.internal.join.JoinFacts.Fact.UNREACHABLE;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a starting application may report that it is ready. The application should join the cluster first.
 * Otherwise, a rollout would stop the old instances before callers can find the new ones. Only the wait of an
 * application that may be the first of its cluster, or that nobody calls, has a time limit.
 *
 * @param timeout how long after the start of the node such an application waits for a seed that may still answer
 * @param isRequired whether the application fails if it has not joined by then
 * @param isWaived whether the application waits without a limit only for the ready nodes of the platform
 * @param mayStartAlone whether the application may be the first of its cluster although it is no seed
 */
public record JoinGate(
        Duration timeout, boolean isRequired, boolean isWaived, boolean mayStartAlone, boolean hasWebServer) {

    /**
     * How long to distrust a DNS response which says that the cluster has no ready node. The response may be outdated,
     * because the DNS server of Kubernetes caches it for 30 s, and the JVM caches it too.
     */
    public static final Duration STALE_DNS = Duration.ofSeconds(35);

    /** How long an application without a ready peer waits for the first answers of its seeds. */
    private static final Duration ASKING = Duration.ofSeconds(5);

    /** Why the application is not ready. */
    public enum Reason {
        READY_NODES_NOT_JOINED,
        NO_DNS,
        READY_NODES_UNCERTAIN,
        /** The answer of DNS or of a seed is on its way. */
        ASKING,
        REJECTED,
        /** The application is no seed, so it waits for one without a limit. */
        NO_SEED,
        NOT_JOINED,
        UNREACHABLE,
        /** The application must fail instead of waiting any longer. */
        REQUIRED_JOIN_FAILED;

        /** Returns whether a later DNS response that lists no ready node may be stale. */
        public boolean castsDoubtOnDns() {
            return this == READY_NODES_NOT_JOINED || this == NO_DNS;
        }
    }

    /**
     * Returns why the application is not ready, or empty if it may become ready. This is a pure function.
     *
     * @param sinceStart the time since the start of the node
     * @param sinceDoubt the time since a result last {@linkplain Reason#castsDoubtOnDns cast doubt on DNS}, or else
     *     since the wait began
     */
    public Optional<Reason> reasonToWait(JoinFacts facts, Duration sinceStart, Duration sinceDoubt) {
        boolean isAlone = !facts.is(JOINED);
        boolean isInTime = sinceStart.compareTo(timeout) < 0;
        if (isAlone && isRequired && !isInTime) {
            return Optional.of(Reason.REQUIRED_JOIN_FAILED);
        }
        if (!isInTime && !hasWebServer && !facts.is(SERVES)) {
            return Optional.empty(); // no rollout depends on the readiness of a job
        }
        Optional<Reason> evidence = switch (facts.readyNodes()) {
            case NOT_CONFIGURED -> isWaived ? Optional.empty() : evidenceOfSeeds(facts, sinceDoubt);
            case PENDING -> Optional.of(Reason.ASKING);
            case JOINED -> Optional.empty();
            case NOT_JOINED -> Optional.of(Reason.READY_NODES_NOT_JOINED);
            case NONE ->
                when(facts.is(NO_ADDRESS), Reason.NO_DNS)
                        .or(() -> when(
                                sinceDoubt.compareTo(STALE_DNS) < 0 && facts.is(SEED_MAY_ANSWER),
                                Reason.READY_NODES_UNCERTAIN));
        };
        boolean mayJoin = isRequired || facts.is(SEED_MAY_ANSWER) || facts.is(NO_ADDRESS);
        return evidence.or(() -> when(!isWaived && facts.is(UNREACHABLE), Reason.UNREACHABLE))
                .or(() -> when(isAlone && isInTime && mayJoin, Reason.NOT_JOINED));
    }

    private Optional<Reason> evidenceOfSeeds(JoinFacts facts, Duration waited) {
        boolean isAlone = !facts.is(JOINED);
        // New instances with the same wrong key find each other. A lonely seed with a stale key is no cluster.
        if (isAlone ? facts.is(REJECTED) : facts.is(REJECTED_BY_CLUSTER) && !facts.is(HAS_READY_PEER)) {
            return Optional.of(Reason.REJECTED);
        }
        boolean mayBeFirst = mayStartAlone || facts.is(IS_SEED) || facts.is(EMPTY_NAMES);
        if (isAlone && !mayBeFirst && (facts.is(SERVES) || facts.is(MEETS_OTHER_CLUSTER))) {
            // A required join ends at its time limit.
            return Optional.of(
                    facts.is(UNREACHABLE) ? Reason.UNREACHABLE : isRequired ? Reason.NOT_JOINED : Reason.NO_SEED);
        }
        return when(facts.is(SEED_UNASKED) && !facts.is(HAS_READY_PEER) && waited.compareTo(ASKING) < 0, Reason.ASKING);
    }

    private static Optional<Reason> when(boolean applies, Reason reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
