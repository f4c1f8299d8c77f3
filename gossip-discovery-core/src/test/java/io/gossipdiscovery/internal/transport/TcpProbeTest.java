package io.gossipdiscovery.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TcpProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENT = Duration.ofSeconds(30);

    @Test
    void aPortAcceptsOnlyIfAProgramListens() throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 5, LOOPBACK);
                Socket client = new Socket()) {
            // The port of a client is reserved and refuses connections. If the socket were only
            // bound,
            // macOS would let them time out.
            client.bind(new InetSocketAddress(LOOPBACK, 0));
            client.connect(listening.getLocalSocketAddress());

            assertThat(TcpProbe.once(LOOPBACK.getHostAddress(), listening.getLocalPort(), PATIENT))
                    .isEqualTo(Result.ACCEPTED);
            assertThat(TcpProbe.once(LOOPBACK.getHostAddress(), client.getLocalPort(), PATIENT))
                    .isEqualTo(Result.REFUSED);
        }
    }

    @Test
    void aSocketThatHasConnectedToItselfHasFoundNoProgram() {
        InetSocketAddress port = new InetSocketAddress(LOOPBACK, 40_000);

        assertThat(Result.ofConnection(port, port)).isEqualTo(Result.REFUSED);
    }

    @Test
    void aTimeoutIsNoRefusal() {
        assertThat(Result.ofFailure(new SocketTimeoutException())).isEqualTo(Result.NO_REPLY);
        assertThat(Result.ofFailure(new ConnectTimeoutException())).isEqualTo(Result.NO_REPLY);
    }
}
