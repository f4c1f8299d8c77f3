package io.gossipdiscovery.bridge.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.registry.PortState.Machines;
import io.gossipdiscovery.bridge.internal.registry.PortState.Verdict;
import io.gossipdiscovery.spi.TcpProbe.Result;
import io.netty.channel.ChannelException;
import io.netty.channel.ConnectTimeoutException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;

class PortStateTest {
    /** The events: a accepted, r refused, t timeout, e local error, h heartbeat. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a port that never worked is not judged,             rrttttr,  10, 1, NONE",
        "one refusal is enough,                              ar,       10, 1, REFUSED",
        "also if all machines refuse,                        arr,      10, 9, REFUSED",
        "two timeouts are not,                               att,      10, 1, NONE",
        "three are,                                          attt,     10, 1, SILENT",
        "only in a row,                                      attatt,   10, 1, NONE",
        "and not if most machines fail,                      attttt,   10, 6, NONE",
        "a local error is no verdict,                        aeeee,    10, 1, NONE",
        "nor does it end one,                                arhe,     10, 1, REFUSED",
        "a silent port returns when it accepts,              attta,    10, 1, NONE",
        "a heartbeat refutes silence for good,               attthttt, 10, 1, NONE",
        "until the port has worked again,                    attthar,  10, 1, REFUSED",
        "a heartbeat does not refute a refusal,              arhr,     10, 1, REFUSED",
        "also on the only machine,                           arhr,      1, 1, REFUSED",
        "unless most machines do both,                       arhr,     10, 6, NONE",
        "another process may have taken a refused port,      ahra,     10, 1, REFUSED",
        "so it returns only if its client has spoken,        arha,     10, 1, NONE",
    })
    void verdicts(String name, String events, int machines, int failing, Verdict expected) {
        PortState port = new PortState();
        for (char event : events.toCharArray()) {
            if (event == 'h') {
                port.heard();
            } else {
                port.probed(
                        Result.values()["arte".indexOf(event)], new Machines(machines, failing));
            }
        }
        assertThat(port.verdict()).isEqualTo(expected);
    }

    @Test
    void aProbeThatWasRunningWhenTheNetworkHealedRemovesNothing() {
        PortState port = new PortState();
        port.probed(Result.ACCEPTED, new Machines(10, 0));
        for (int i = 0; i < 10; i++) {
            port.probed(Result.NO_REPLY, new Machines(10, 10));
        }
        port.probed(Result.NO_REPLY, new Machines(10, 1));
        assertThat(port.verdict()).isEqualTo(Verdict.NONE);
    }

    @Test
    void onlyAnAnswerOrItsAbsenceIsAboutTheClient() {
        assertThat(ClientPortMonitor.failure(new ConnectException())).isEqualTo(Result.REFUSED);
        assertThat(ClientPortMonitor.failure(new ConnectTimeoutException()))
                .isEqualTo(Result.NO_REPLY);
        assertThat(ClientPortMonitor.failure(new NoRouteToHostException()))
                .isEqualTo(Result.NO_REPLY);
        assertThat(ClientPortMonitor.failure(new BindException())).isEqualTo(Result.LOCAL_ERROR);
        assertThat(
                        ClientPortMonitor.failure(
                                new ChannelException(new SocketException("Too many open files"))))
                .isEqualTo(Result.LOCAL_ERROR);
    }
}
