package io.gossipdiscovery.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.internal.node.JoinGate.ReadyNodes;
import io.gossipdiscovery.spring.internal.node.JoinGate.Reason;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinGateTest {

    private final JoinGate gate = new JoinGate(true, Duration.ZERO);

    /** The flags: v has a view, d no seed has an address, s a seed is silent, u unreachable. */
    private record Given(ReadyNodes readyNodes, String flags) implements JoinGate.Facts {
        @Override
        public boolean hasView() {
            return flags.contains("v");
        }

        @Override
        public boolean areSeedsUnknown() {
            return flags.contains("d");
        }

        @Override
        public boolean hasUnexplainedSeed() {
            return flags.contains("s");
        }

        @Override
        public boolean isUnreachable() {
            return flags.contains("u");
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the first node whose seeds refuse,      NOT_CONFIGURED, -,  0,",
        "silent seeds,                           NOT_CONFIGURED, s,  29,    SEEDS_SILENT",
        "silent seeds for too long,              NOT_CONFIGURED, s,  30,",
        "seeds that are not in DNS yet,          NOT_CONFIGURED, d,  29,    SEEDS_SILENT",
        "one seed answers and another is silent, NOT_CONFIGURED, vs, 0,",
        "a healthy rollout,                      JOINED,         vs, 0,",
        "another key,                            NOT_JOINED,     s,  86400, READY_NODES_NOT_JOINED",
        "new pods that find only each other,     NOT_JOINED,     vs, 86400, READY_NODES_NOT_JOINED",
        "the first pod or a cold start,          NONE,           -,  0,",
        "a stale answer that no pod is ready,    NONE,           vs, 34,    READY_NODES_UNCERTAIN",
        "an answer that has been confirmed,      NONE,           vs, 35,",
        "a policy that blocks DNS,               NONE,           d,  86400, NO_DNS",
        "an address behind NAT,                  JOINED,         vu, 86400, UNREACHABLE"
    })
    void decides(String name, ReadyNodes ready, String flags, int seconds, @Nullable Reason expected) {
        assertThat(gate.reasonToWait(new Given(ready, flags), Duration.ofSeconds(seconds))
                        .orElse(null))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"NOT_JOINED, s", "NONE, d"})
    void oneFailedLookupDoesNotEndAStall(ReadyNodes before, String flags) {
        gate.reasonToWait(new Given(before, flags), Duration.ofSeconds(600));

        assertThat(gate.reasonToWait(new Given(ReadyNodes.NONE, "s"), Duration.ofSeconds(610)))
                .isPresent();
        assertThat(gate.reasonToWait(new Given(ReadyNodes.NONE, "s"), Duration.ofSeconds(635)))
                .isEmpty();
    }

    @Test
    void withAnExplicitTimeoutOnlyTheReadySeedsCount() {
        JoinGate explicit = new JoinGate(false, Duration.ZERO);

        assertThat(explicit.reasonToWait(new Given(ReadyNodes.NOT_CONFIGURED, "su"), Duration.ZERO))
                .isEmpty();
        assertThat(explicit.reasonToWait(new Given(ReadyNodes.NOT_JOINED, "s"), Duration.ZERO))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSED REFUSED REFUSED, false",
        "REFUSED NO_REPLY NO_REPLY, false",
        "REFUSED REFUSED NO_REPLY, false",
        "NO_REPLY NO_REPLY NO_REPLY, true",
        "ACCEPTED NO_REPLY NO_REPLY, true",
        "REFUSED ACCEPTED REFUSED, true",
        "REFUSED LOCAL_ERROR REFUSED, true"
    })
    void aSeedWithoutAPortIsNotAwaitedIfThePortsThatItsFirewallOpensAreUnused(String answers, boolean isAwaited) {
        List<Address> ports = IntStream.rangeClosed(7946, 7948)
                .mapToObj(it -> Address.of("10.0.0.8", it))
                .toList();

        assertThat(JoinGateInputs.mayRunNode(
                        ports, it -> TcpProbe.Result.valueOf(answers.split(" ")[ports.indexOf(it)])))
                .isEqualTo(isAwaited);
    }
}
