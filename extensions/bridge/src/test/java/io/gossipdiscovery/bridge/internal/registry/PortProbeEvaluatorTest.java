package io.gossipdiscovery.bridge.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.registry.PortState.Verdict;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.netty.channel.ChannelException;
import io.netty.channel.ConnectTimeoutException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

class PortProbeEvaluatorTest {
    private final List<Lease> leases = new ArrayList<>();
    private final Set<Lease> witnesses = new LinkedHashSet<>();
    private final PortProbeEvaluator verdicts = new PortProbeEvaluator(leases, witnesses::add);

    /** The events: a accepted, r refused, t timeout, h heartbeat. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a port that never worked is not judged,             rrttttr,  NONE",
        "one refusal is enough,                              ar,       REFUSED",
        "two timeouts are not,                               att,      NONE",
        "three are,                                          attt,     SILENT",
        "only in a row,                                      attatt,   NONE",
        "a silent port returns when it accepts,              attta,    NONE",
        "a heartbeat refutes silence for good,               attthttt, NONE",
        "and a refusal too,                                  arhr,     NONE",
        "until the port has worked again,                    attthar,  REFUSED",
        "another process may have taken a refused port,      ahra,     REFUSED",
        "so it returns only if its client has spoken,        arha,     NONE",
    })
    void theOnlyClient(String name, String events, Verdict expected) {
        Lease lease = addLeases(1).get(0);
        for (char event : events.toCharArray()) {
            if (event == 'h') {
                lease.port.heard();
            } else {
                verdicts.probed(
                        lease,
                        List.of(Result.ACCEPTED, Result.REFUSED, Result.NO_REPLY)
                                .get("art".indexOf(event)),
                        0);
            }
        }

        assertThat(lease.port.verdict).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{1} of {0} ports fail with {2}")
    @CsvSource({
        "20,   1, REFUSED,  1",
        "20,  10, REFUSED,  10",
        "20,  11, REFUSED,  0",
        "20,  20, REFUSED,  0",
        "20,  20, NO_REPLY, 0",
        "20,   5, NO_REPLY, 5",
        "2,    2, REFUSED,  0",
        "500, 60, REFUSED,  60",
    })
    void aBridgeBelievesNoMoreFailuresThanItHasWitnesses(
            int all, int failing, Result failure, int believed) {
        for (int seed = 0; seed < 20; seed++) {
            leases.clear();
            addLeases(all);
            probeAll(Result.ACCEPTED, all, seed);

            for (int round = 0; round < 5; round++) {
                probeAll(failure, failing, seed);
            }
            assertThat(believed()).isEqualTo(believed);
            assertThat(verdicts.suspectsItself()).isEqualTo(believed == 0);

            probeAll(Result.ACCEPTED, all, seed);
            assertThat(believed()).as("after the network has healed").isLessThanOrEqualTo(believed);
            assertThat(verdicts.suspectsItself()).isFalse();
        }
    }

    @Test
    void aRefusalIsBelievedAsSoonAsItsWitnessesHaveAnswered() {
        addLeases(500);
        probeAll(Result.ACCEPTED, 500, 1);

        verdicts.probed(leases.get(0), Result.REFUSED, 0);
        assertThat(believed()).isZero();
        witnesses.forEach(it -> verdicts.probed(it, Result.ACCEPTED, 0));

        assertThat(witnesses).hasSize(32);
        assertThat(believed()).isOne();
    }

    @Test
    void clientsThatCloseTheirConnectionsHaveEndedHoweverManyTheyAre() {
        addLeases(20);
        probeAll(Result.ACCEPTED, 20, 1);

        leases.forEach(it -> it.port.disconnected(0));
        probeAll(Result.REFUSED, 20, 1);

        assertThat(believed()).isEqualTo(20);
    }

    @Test
    void manyRefusalsAreBelievedOnceTheHeartbeatsAreMissingToo() {
        addLeases(20);
        probeAll(Result.ACCEPTED, 20, 1);
        probeAll(Result.REFUSED, 19, 1);

        leases.subList(0, 19).forEach(it -> it.heldAs(Holding.OVERDUE, 0));
        probeAll(Result.REFUSED, 19, 1);
        probeAll(Result.REFUSED, 19, 1);

        assertThat(believed()).isEqualTo(19);
    }

    @Test
    void onlyAnAnswerOrItsAbsenceIsAboutTheClient() {
        assertThat(SocketConnector.failure(new ConnectException())).isEqualTo(Result.REFUSED);
        assertThat(SocketConnector.failure(new ConnectTimeoutException()))
                .isEqualTo(Result.NO_REPLY);
        assertThat(SocketConnector.failure(new NoRouteToHostException()))
                .isEqualTo(Result.NO_REPLY);
        assertThat(SocketConnector.failure(new BindException())).isEqualTo(Result.LOCAL_ERROR);
        assertThat(
                        SocketConnector.failure(
                                new ChannelException(new SocketException("Too many open files"))))
                .isEqualTo(Result.LOCAL_ERROR);
    }

    private List<Lease> addLeases(int count) {
        for (int i = 0; i < count; i++) {
            Instance instance = Instance.of("orders", "id-" + i, "10.0.0.7", 8000 + i);
            Lease lease = new Lease(EurekaRegistration.unpack(instance), instance);
            lease.heldAs(Holding.ELSEWHERE, 0);
            leases.add(lease);
        }
        return leases;
    }

    /**
     * Probes all ports in a random order. The first ones have this result, and the others accept.
     */
    private void probeAll(Result result, int count, int seed) {
        List<Lease> shuffled = new ArrayList<>(leases);
        Collections.shuffle(shuffled, new Random(seed));
        Set<Lease> affected = Set.copyOf(leases.subList(0, count));
        shuffled.forEach(
                it -> verdicts.probed(it, affected.contains(it) ? result : Result.ACCEPTED, 0));
    }

    private long believed() {
        return leases.stream().filter(it -> it.port.verdict != Verdict.NONE).count();
    }
}
