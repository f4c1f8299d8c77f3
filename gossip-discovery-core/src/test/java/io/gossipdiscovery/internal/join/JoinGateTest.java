package io.gossipdiscovery.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.join.JoinFacts.Fact;
import io.gossipdiscovery.internal.join.JoinFacts.ReadyNodes;
import io.gossipdiscovery.internal.join.JoinGate.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinGateTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration DAY = Duration.ofDays(1);
    private static final JoinGate DEFAULT = new JoinGate(TIMEOUT, false, false, false, true);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the first seed whose peers refuse, NOT_CONFIGURED, IS_SEED, 0,",
        "a seed beside silent ones, NOT_CONFIGURED, IS_SEED SEED_MAY_ANSWER, 29, NOT_JOINED",
        "a seed beside silent ones for too long, NOT_CONFIGURED, IS_SEED SEED_MAY_ANSWER, 30,",
        "seeds that are not in DNS yet, NOT_CONFIGURED, EMPTY_NAMES NO_ADDRESS, 29, NOT_JOINED",
        "a name that lists only ready instances, NOT_CONFIGURED, EMPTY_NAMES NO_ADDRESS, 30,",
        "seeds that refuse, NOT_CONFIGURED, , 86400, NO_SEED",
        "silent seeds, NOT_CONFIGURED, SEED_MAY_ANSWER, 86400, NO_SEED",
        "a missing seeds file, NOT_CONFIGURED, NO_ADDRESS, 86400, NO_SEED",
        "one seed answers and another is silent, NOT_CONFIGURED, JOINED SEED_MAY_ANSWER, 0,",
        "a wrong key or cluster name, NOT_CONFIGURED, IS_SEED REJECTED, 86400, REJECTED",
        "another cluster beside a seed, NOT_CONFIGURED, IS_SEED SEED_MAY_ANSWER MEETS_OTHER_CLUSTER, 30,",
        "a lonely seed with a stale key, NOT_CONFIGURED, JOINED REJECTED, 0,",
        "new instances with the same wrong key, NOT_CONFIGURED, JOINED REJECTED REJECTED_BY_CLUSTER, 86400, REJECTED",
        "a healthy rollout beside such a pair, NOT_CONFIGURED, JOINED HAS_READY_PEER REJECTED REJECTED_BY_CLUSTER, 0,",
        "a cold start before all seeds answer, NOT_CONFIGURED, JOINED SEED_UNASKED, 4, ASKING",
        "a cold start with very many seeds, NOT_CONFIGURED, JOINED SEED_UNASKED, 5,",
        "a healthy rollout without ready seeds, NOT_CONFIGURED, JOINED HAS_READY_PEER SEED_UNASKED, 0,",
        "a healthy rollout, JOINED, JOINED SEED_MAY_ANSWER, 0,",
        "a slow answer of DNS, PENDING, JOINED, 86400, ASKING",
        "another key, NOT_JOINED, SEED_MAY_ANSWER REJECTED, 86400, READY_NODES_NOT_JOINED",
        "new pods that find only each other, NOT_JOINED, JOINED SEED_MAY_ANSWER, 86400, READY_NODES_NOT_JOINED",
        "the first pod or a cold start, NONE, , 0,",
        "a stale answer that no pod is ready, NONE, JOINED SEED_MAY_ANSWER, 34, READY_NODES_UNCERTAIN",
        "an answer that has been confirmed, NONE, JOINED SEED_MAY_ANSWER, 35,",
        "an unready pod with another key, NONE, SEED_MAY_ANSWER REJECTED, 35,",
        "a policy that blocks DNS, NONE, NO_ADDRESS, 86400, NO_DNS",
        "an address behind NAT, JOINED, JOINED UNREACHABLE, 86400, UNREACHABLE"
    })
    void decides(String name, ReadyNodes ready, @Nullable String facts, int seconds, @Nullable Reason expected) {
        Duration time = Duration.ofSeconds(seconds);

        assertThat(DEFAULT.reasonToWait(facts(ready, "SERVES " + Objects.toString(facts, "")), time, time))
                .as(name)
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void aCallerThatRegistersNothingWaitsWithoutALimitOnlyIfANodeTurnsItAway() {
        assertThat(DEFAULT.reasonToWait(facts(ReadyNodes.NOT_CONFIGURED, "SEED_MAY_ANSWER"), DAY, DAY))
                .isEmpty();
        assertThat(DEFAULT.reasonToWait(facts(ReadyNodes.NOT_CONFIGURED, "MEETS_OTHER_CLUSTER"), DAY, DAY))
                .contains(Reason.NO_SEED);
    }

    @ParameterizedTest
    @CsvSource({"NOT_JOINED, SEED_MAY_ANSWER", "NONE, NO_ADDRESS"})
    void oneFailedLookupDoesNotEndAStall(ReadyNodes before, String facts) {
        JoinFacts afterwards = facts(ReadyNodes.NONE, "SEED_MAY_ANSWER");

        assertThat(DEFAULT.reasonToWait(facts(before, facts), DAY, DAY)).get().matches(Reason::castsDoubtOnDns);
        assertThat(DEFAULT.reasonToWait(afterwards, DAY, Duration.ofSeconds(34)))
                .isPresent();
        assertThat(DEFAULT.reasonToWait(afterwards, DAY, Duration.ofSeconds(35)))
                .isEmpty();
    }

    @Test
    void thePolicyHoldsForGeneratedFactsSettingsAndTimes() {
        List<ReadyNodes> platforms = List.of(ReadyNodes.values());
        for (int seed = 1; seed <= 50_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean isWaived = random.nextInt(4) == 0;
            JoinGate gate = new JoinGate(
                    isWaived ? Duration.ZERO : TIMEOUT,
                    random.nextInt(4) == 0,
                    isWaived,
                    random.nextBoolean(),
                    random.nextBoolean());
            JoinFacts facts = new JoinFacts(
                    Stream.of(Fact.values())
                            .filter(any -> random.nextInt(3) == 0)
                            .collect(Collectors.toSet()),
                    platforms.get(random.nextInt(platforms.size())),
                    List.of());
            checkPolicy(gate, facts, Duration.ofSeconds(random.nextInt(60)), "seed " + seed);
        }
    }

    private static void checkPolicy(JoinGate gate, JoinFacts facts, Duration time, String name) {
        Optional<Reason> reason = gate.reasonToWait(facts, time, time);
        boolean isAlone = !facts.is(Fact.JOINED);
        boolean isLate = time.compareTo(gate.timeout()) >= 0;
        boolean hasPlatform = facts.readyNodes() != ReadyNodes.NOT_CONFIGURED;
        boolean mayBeFirst = facts.is(Fact.IS_SEED) || facts.is(Fact.EMPTY_NAMES) || gate.mayStartAlone();
        boolean hasEvidence =
                facts.is(Fact.REJECTED) || facts.is(Fact.REJECTED_BY_CLUSTER) || facts.is(Fact.UNREACHABLE);

        assertThat(reason.equals(Optional.of(Reason.REQUIRED_JOIN_FAILED)))
                .as(name)
                .isEqualTo(gate.isRequired() && isAlone && isLate);
        if (gate.isRequired() && isAlone) {
            assertThat(reason).as(name).isPresent();
        } else if (isLate && !gate.hasWebServer() && !facts.is(Fact.SERVES)) {
            assertThat(reason).as("a job, %s", name).isEmpty();
        } else if (facts.readyNodes() == ReadyNodes.NOT_JOINED) {
            assertThat(reason).as(name).isPresent();
        } else if (!hasPlatform && (gate.isWaived() || (isLate && mayBeFirst && !hasEvidence))) {
            assertThat(reason).as(name).isEmpty();
        } else if (!hasPlatform && isAlone && (facts.is(Fact.REJECTED) || (facts.is(Fact.SERVES) && !mayBeFirst))) {
            assertThat(reason).as(name).isPresent();
        }
    }

    private static JoinFacts facts(ReadyNodes ready, String names) {
        return new JoinFacts(
                Stream.of(names.strip().split(" ", -1)).map(Fact::valueOf).collect(Collectors.toSet()),
                ready,
                List.of());
    }
}
