package io.gossipdiscovery.bridge.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gossipdiscovery.bridge.internal.dns.DnsServer.Limits;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.model.Instance;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Tag("slow")
class DnsServerTest {
    private static final byte[] QUERY =
            DnsAnswersTest.query("orders.service.consul", Type.SRV).toWire();
    private static final byte[] FRAME = ByteBuffer.allocate(2 + QUERY.length)
            .putShort((short) QUERY.length)
            .put(QUERY)
            .array();

    /** Longer than any test, so that the speed of the machine does not matter. */
    private static final Duration NO_LIMIT = Duration.ofHours(1);

    private final ServedNode bridge = new ServedNode();
    private InetSocketAddress address;

    private void start(Limits limits) {
        address = new DnsServer(bridge.context, new DnsAnswers(bridge.context, () -> true), limits)
                .listen(ServedNode.ANY_PORT);
    }

    private void registerMany() {
        bridge.register(IntStream.range(0, 200)
                .mapToObj(i -> Instance.of("orders", "i" + i, "127.0.1." + i, 80))
                .toArray(Instance[]::new));
    }

    @AfterEach
    void stop() {
        bridge.close();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(20_000);
        return socket;
    }

    private static Message ask(Socket socket) throws IOException {
        socket.getOutputStream().write(FRAME);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new Message(in.readNBytes(in.readUnsignedShort()));
    }

    @Test
    void udpAndTcpShareAPortAndOutliveBadInput() throws IOException {
        registerMany();
        start(new Limits(10, 1 << 20, NO_LIMIT, NO_LIMIT));
        try (DatagramSocket udp = new DatagramSocket();
                Socket bad = connect();
                Socket tcp = connect()) {
            bad.getOutputStream().write(new byte[] {0, 1, 0});
            assertThat(bad.getInputStream().read()).isEqualTo(-1);
            udp.setSoTimeout(20_000);
            udp.send(new DatagramPacket(new byte[1], 1, address));
            udp.send(new DatagramPacket(QUERY, QUERY.length, address));
            DatagramPacket answer = new DatagramPacket(new byte[9000], 9000);
            udp.receive(answer);

            assertThat(new Message(Arrays.copyOf(answer.getData(), answer.getLength())).getSection(Section.ANSWER))
                    .hasSize(11);
            assertThat(ask(tcp).getSection(Section.ANSWER)).hasSize(200);
            assertThat(ask(tcp).getSection(Section.ADDITIONAL)).hasSize(200);
            assertThat(bridge.count("dns.invalid")).isEqualTo(2);
        }
    }

    @Test
    void atTheLimitTheConnectionWithTheOldestQueryIsClosed() throws IOException {
        start(new Limits(2, 1 << 20, NO_LIMIT, NO_LIMIT));
        try (Socket first = connect();
                Socket second = connect()) {
            ask(second);
            ask(first);
            try (Socket third = connect()) {
                ask(third);

                assertThat(second.getInputStream().read()).isEqualTo(-1);
                assertThat(ask(first).getQuestion()).isNotNull();
                assertThat(bridge.count("dns.dropped")).isEqualTo(1);
            }
        }
    }

    @Test
    void aClientWithoutProcessingTimeGetsNoAnswer() throws IOException {
        start(new Limits(2, 1 << 20, NO_LIMIT, Duration.ZERO));
        try (Socket socket = connect()) {
            assertThatIOException().isThrownBy(() -> ask(socket));
            assertThat(bridge.count("dns.dropped")).isEqualTo(1);
        }
    }

    @Test
    void anIdleConnectionIsClosed() throws IOException {
        start(new Limits(2, 1 << 20, Duration.ofMillis(1), NO_LIMIT));
        try (Socket socket = connect()) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aClientThatReadsNoAnswersIsClosed() throws IOException {
        registerMany();
        start(new Limits(2, 100_000, NO_LIMIT, NO_LIMIT));
        try (Socket socket = connect();
                Socket other = connect()) {
            assertThatIOException().isThrownBy(() -> {
                for (int i = 0; i < 10_000_000; i++) {
                    socket.getOutputStream().write(FRAME);
                }
            });

            assertThat(ask(other).getSection(Section.ANSWER)).hasSize(200);
            assertThat(bridge.count("dns.dropped")).isEqualTo(1);
        }
    }
}
