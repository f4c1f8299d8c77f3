package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.transport.TestTcpLimits.withFrameTimeout;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Strangers hold what they can get. Members must get through anyway. */
class HostileConnectionsTest {
    /** No timeout makes room during a test. */
    private static final TcpLimits PATIENT = withFrameTimeout(TcpLimits.DEFAULT, Duration.ofHours(1));

    private static final byte[] LARGE =
            Frame.PACKET.wrap(ByteBuffer.allocate(WireFormat.MAX_TCP_BYTES)).array();

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @Test
    @NeedsSeveralAddresses
    void aLargePacketArrivesWhileStrangersHoldAllBytes() throws IOException {
        RecordingEnd node = end(PATIENT);
        for (int i = 0; i < 100; i++) {
            connect(node, "127.0.1." + (1 + i)).getOutputStream().write(LARGE, 0, 60_000);
        }
        await("the limit is reached").until(() -> node.rejections.contains(DropReason.CAPACITY));

        connect(node).getOutputStream().write(LARGE);

        await("it arrives").until(() -> node.arrivals.size() == 1);
    }

    @Test
    void slowSendersDoNotDisplaceANewerConnection() throws IOException {
        RecordingEnd node = end(new TcpLimits(Duration.ofHours(1), Duration.ofHours(1), 3, 64, 3, 3));
        List<Socket> strangers = List.of(connect(node), connect(node));
        Socket member = connect(node);
        member.getOutputStream().write(LARGE, 0, 10);
        awaitReading(node);
        for (Socket stranger : strangers) {
            stranger.getOutputStream().write('G');
        }
        awaitReading(node);
        connect(node);
        await("one is closed").until(() -> node.rejections.contains(DropReason.CAPACITY));

        member.getOutputStream().write(LARGE, 10, LARGE.length - 10);

        await("it arrives").until(() -> node.arrivals.stream().anyMatch(this::isTcp));
    }

    @Test
    void aSlowSenderDoesNotExtendItsTime() throws IOException {
        RecordingEnd node = end(withFrameTimeout(TcpLimits.DEFAULT, Duration.ofMillis(300)));
        Socket stranger = connect(node);
        stranger.getOutputStream().write(LARGE, 0, 10);
        await("it is closed").until(() -> !canWrite(stranger));
        node.awaitNextIteration(); // the node closes the connection before it reports the reason
        assertThat(node.rejections).containsExactly(DropReason.TRUNCATED);
    }

    /** A stranger gets an answer if he has recorded a request. */
    @Test
    void unreadAnswersKeepNobodyOut() throws IOException {
        RecordingEnd node = end(new TcpLimits(Duration.ofHours(1), Duration.ofHours(1), 2, 64, 2, 2));
        node.viewPackets = 60; // more than the socket buffers hold
        byte[] request = Frame.READ_ONLY
                .wrap(ByteBuffer.allocate(WireFormat.MAX_TCP_BYTES))
                .array();
        Socket first = connect(node);
        first.getOutputStream().write(request);
        await("the first is answered").until(() -> node.count("tcp.received") == 1);
        connect(node).getOutputStream().write(request);
        await("the second is answered").until(() -> node.count("tcp.received") == 2);

        connect(node).getOutputStream().write(LARGE);

        await("it arrives").until(() -> node.arrivals.size() == 1);
        assertThat(first.getInputStream().readAllBytes().length)
                .as("the older answer is dropped")
                .isLessThan(60 * LARGE.length);
    }

    @Test
    void oneListenerDoesNotTakeAllOutboundConnections() throws IOException {
        RecordingEnd node = end(PATIENT);
        RecordingEnd member = end(PATIENT);
        ServerSocket deaf = new ServerSocket(0, 1, node.address.inet());
        opened.add(deaf);
        Address listener = node.address.withPort(deaf.getLocalPort());

        node.eventLoop.execute(() -> {
            for (int i = 0; i < PATIENT.outbound(); i++) {
                node.transport.sendTcp(listener, ByteBuffer.allocate(1));
            }
            node.transport.sendTcp(member.address, ByteBuffer.allocate(1));
            node.transport.flush();
        });

        await("it arrives").until(() -> member.arrivals.size() == 1);
    }

    private boolean isTcp(RecordingEnd.Arrival arrival) {
        return arrival.kind() == TransportKind.TCP;
    }

    /** Waits until the node has accepted and read what was sent before. */
    private static void awaitReading(RecordingEnd node) {
        for (int i = 0; i < 3; i++) {
            int before = node.arrivals.size();
            node.send(TransportKind.UDP, node.address, new byte[1]);
            await("a later packet arrives").until(() -> node.arrivals.size() > before);
        }
    }

    private static boolean canWrite(Socket socket) {
        try {
            socket.getOutputStream().write(0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private RecordingEnd end(TcpLimits limits) throws IOException {
        EventLoopThread eventLoop = EventLoopThread.open(new Counters());
        opened.add(eventLoop);
        return new RecordingEnd(eventLoop, limits);
    }

    private Socket connect(RecordingEnd node) throws IOException {
        return connect(node, "127.0.0.1");
    }

    private Socket connect(RecordingEnd node, String from) throws IOException {
        Socket socket = new Socket();
        opened.add(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(20_000);
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(node.address.inet(), node.address.port()));
        return socket;
    }
}
