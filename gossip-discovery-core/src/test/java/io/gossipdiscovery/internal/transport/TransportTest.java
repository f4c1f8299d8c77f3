package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.transport.RecordingEnd.REFUSING;
import static io.gossipdiscovery.internal.transport.TestTcpLimits.withFrameTimeout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests UDP and TCP over real sockets. */
class TransportTest {
    private final List<EventLoopThread> eventLoops = new ArrayList<>();
    private final List<Socket> guests = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket guest : guests) {
            guest.close();
        }
        eventLoops.forEach(EventLoopThread::close);
    }

    @Test
    void aUdpPacketArrivesWithItsSender() throws IOException {
        RecordingEnd one = end();
        RecordingEnd two = end();
        byte[] packet = random(1400);
        one.send(TransportKind.UDP, two.address, packet);
        await("it arrives").until(() -> !two.arrivals.isEmpty());
        assertThat(two.arrivals)
                .containsExactly(new RecordingEnd.Arrival(TransportKind.UDP, one.address, ByteBuffer.wrap(packet)));
        await("it counts as sent").until(() -> one.count("udp.bytes.sent") == 1400);
        assertThat(two.count("udp.bytes.received")).isEqualTo(1400);
    }

    @Test
    @NeedsSeveralAddresses
    void aTcpPacketComesFromTheAddressOfItsSender() throws IOException {
        RecordingEnd one = new RecordingEnd(opened(), InetAddress.getByName("127.0.0.2"), TcpLimits.DEFAULT);
        RecordingEnd two = end();
        one.send(TransportKind.TCP, two.address, new byte[] {1});
        await("it arrives").until(() -> !two.arrivals.isEmpty());
        assertThat(two.arrivals.get(0).from().host()).isEqualTo("127.0.0.2");
    }

    @Test
    void aTcpPacketOfMaximumSizeArrives() throws IOException {
        RecordingEnd one = end();
        RecordingEnd two = end();
        byte[] packet = random(WireFormat.MAX_TCP_BYTES);
        one.send(TransportKind.TCP, two.address, packet);
        await("it arrives").until(() -> !two.arrivals.isEmpty());
        RecordingEnd.Arrival arrival = two.arrivals.get(0);
        assertThat(arrival.packet()).isEqualTo(ByteBuffer.wrap(packet));
        await("it counts as sent").until(() -> one.count("tcp.sent") == 1);
        assertThat(two.count("tcp.bytes.received")).isEqualTo(8 + packet.length);
        assertThat(two.rejections).isEmpty();
    }

    @Test
    void packetsThatAreTooLargeAreNotSent() throws IOException {
        RecordingEnd one = end();
        one.send(TransportKind.UDP, one.address, new byte[UdpSocket.MAX_BYTES + 1]);
        one.send(TransportKind.TCP, one.address, new byte[Frame.MAX_BYTES + 1]);
        await("dropped").until(() -> one.count("udp.dropped") == 1);
        await("dropped").until(() -> one.count("tcp.dropped") == 1);
    }

    @Test
    void aRefusedConnectionMakesRoomForAnother() throws IOException {
        RecordingEnd one = end(new Limit().outbound(1));

        one.send(TransportKind.TCP, REFUSING, new byte[10]);
        await("the first fails").until(() -> one.count("tcp.failed") == 1);
        one.send(TransportKind.TCP, REFUSING, new byte[10]);
        await("the second fails").until(() -> one.count("tcp.failed") == 2);
        assertThat(one.count("tcp.dropped")).isZero();
    }

    @Test
    void thereIsALimitForOutboundConnections() throws IOException {
        RecordingEnd one = end(new Limit().outbound(2));
        RecordingEnd two = end();
        one.eventLoop.loop().execute(() -> {
            for (int i = 0; i < 5; i++) {
                one.transport.sendTcp(two.address, ByteBuffer.wrap(new byte[] {1}));
            }
            one.transport.flush();
        });
        await("two arrive").until(() -> two.arrivals.size() == 2);
        await("two are sent").until(() -> one.count("tcp.sent") == 2);
        assertThat(one.count("tcp.dropped")).isEqualTo(3);
    }

    @Test
    @NeedsSeveralAddresses
    void atALimitTheOldestConnectionIsClosed() throws IOException {
        RecordingEnd one = end(new Limit().inbound(3).inboundPerHost(2).frameTimeout(Duration.ofMinutes(1)));
        Socket first = guest(one, "127.0.0.2");
        Socket second = guest(one, "127.0.0.2");
        RecordingEnd other = end();
        other.send(TransportKind.TCP, one.address, new byte[] {7});
        await("both earlier connections are accepted").until(() -> one.arrivals.size() == 1);
        one.awaitNextIteration();
        first.getOutputStream().write('G');
        other.send(TransportKind.TCP, one.address, new byte[] {7});
        await("a later packet arrives").until(() -> one.arrivals.size() == 2);
        one.awaitNextIteration();
        guest(one, "127.0.0.2");
        assertThat(isClosed(first)).as("the oldest of its host").isTrue();
        guest(one, "127.0.0.3");
        guest(one, "127.0.0.4");
        assertThat(isClosed(second)).as("the oldest of all").isTrue();
        one.awaitNextIteration();
        assertThat(one.rejections).containsExactly(DropReason.CAPACITY, DropReason.CAPACITY);
    }

    @Test
    @NeedsSeveralAddresses
    void silentConnectionsDoNotKeepOthersOut() throws IOException {
        RecordingEnd one = end();
        RecordingEnd two = end();
        for (int i = 0; i < 300; i++) {
            guest(one, "127.0.0." + (1 + i % 5));
        }
        for (int i = 0; i < 50; i++) {
            two.send(TransportKind.TCP, one.address, new byte[] {7});
        }
        await("all arrive").until(one.arrivals::size, actual -> actual == 50);
    }

    @Test
    void aClientThatDoesNotReadItsAnswerIsDisconnected() throws IOException {
        Limit limit = new Limit().inboundPerHost(1).frameTimeout(Duration.ofSeconds(1));
        RecordingEnd one = end(limit);
        one.viewPackets = 100; // more than the socket buffers hold
        int length = WireFormat.MAX_TCP_BYTES;
        ByteBuffer request = Frame.READ_ONLY.wrap(ByteBuffer.allocate(length));
        Socket guest = guest(one);
        guest.getOutputStream().write(request.array());
        await("the request arrives").until(() -> one.count("tcp.received") == 1);
        await("it is closed").until(() -> !canWrite(guest));
    }

    private static boolean canWrite(Socket guest) {
        try {
            guest.getOutputStream().write(0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void anAnswerLargerThanTheSocketBuffersArrivesWhole() throws IOException {
        RecordingEnd one = end(new Limit().frameTimeout(Duration.ofMinutes(1)));
        one.viewPackets = 100;
        ByteBuffer packet = ByteBuffer.wrap(random(WireFormat.MAX_TCP_BYTES));
        Socket guest = guest(one);
        guest.getOutputStream().write(Frame.READ_ONLY.wrap(packet).array());
        byte[] part = Frame.PACKET.wrap(packet).array();
        for (int i = 0; i < 100; i++) {
            assertThat(guest.getInputStream().readNBytes(part.length)).isEqualTo(part);
        }
        assertThat(isClosed(guest)).isTrue();
        assertThat(one.count("tcp.sent")).isEqualTo(100);
        assertThat(one.count("tcp.bytes.sent")).isEqualTo(100L * part.length);
    }

    @Test
    void aPacketDoesNotWaitForAllAnswersToClients() throws IOException {
        RecordingEnd one = end(new Limit().frameTimeout(Duration.ofMinutes(1)));
        for (int i = 0; i < 10; i++) {
            guest(one);
        }
        List<Integer> arrivalsAtAnswer = new CopyOnWriteArrayList<>();
        one.onRequest = () -> {
            arrivalsAtAnswer.add(one.arrivals.size());
            if (arrivalsAtAnswer.size() == 1) {
                one.transport.sendUdp(one.address, ByteBuffer.allocate(1));
                one.transport.flush();
            }
        };
        one.viewPackets = 64; // an answer takes much longer than reading a request
        byte[] request = Frame.READ_ONLY.wrap(ByteBuffer.allocate(16 << 10)).array();

        // The event loop finds all requests at once.
        CompletableFuture<Void> written = new CompletableFuture<>();
        one.eventLoop.execute(written::join);
        try {
            for (Socket guest : guests) {
                guest.getOutputStream().write(request);
            }
        } finally {
            written.complete(null);
        }

        await("all are answered").until(() -> arrivalsAtAnswer.size() == guests.size());
        assertThat(arrivalsAtAnswer).last().isEqualTo(1);
    }

    /** The clients behind a load balancer all come from its address. */
    @Test
    void clientsThatWaitForTheirTurnDoNotDisplaceEachOther() throws IOException {
        RecordingEnd one = end(new Limit().frameTimeout(Duration.ofMinutes(1)));
        one.onRequest = () -> new Random(1).nextBytes(new byte[2 << 20]); // much slower than accepting a client
        byte[] request = Frame.READ_ONLY.wrap(ByteBuffer.allocate(100)).array();

        CompletableFuture<Void> written = new CompletableFuture<>();
        one.eventLoop.execute(written::join);
        try {
            for (int i = 0; i < 100; i++) {
                guest(one).getOutputStream().write(request);
            }
        } finally {
            written.complete(null);
        }

        for (Socket guest : guests) {
            assertThat(guest.getInputStream().readNBytes(request.length)).hasSameSizeAs(request);
        }
    }

    @Test
    void anErrorLosesOnlyOnePacket() throws IOException {
        RecordingEnd one = end();
        for (TransportKind kind : TransportKind.values()) {
            one.arrivals.clear();
            one.failsOnce.set(true);
            one.send(kind, one.address, new byte[] {1});
            one.send(kind, one.address, new byte[] {2});
            await("the other packet arrives").until(() -> one.arrivals.size() == 1);
        }
        assertThat(one.count("failures")).isEqualTo(2);
        assertThat(one.eventLoop.firstFailure().getNow(null)).isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void finishedConnectionsLeaveNoSocketOpen() throws IOException {
        List<Channel> sockets = new CopyOnWriteArrayList<>();
        RecordingEnd one = new RecordingEnd(recordingSocketsIn(sockets), TcpLimits.DEFAULT);
        one.send(TransportKind.TCP, one.address, new byte[] {1});

        one.send(TransportKind.TCP, REFUSING, new byte[] {1});
        one.openLifeline(one.address, new byte[] {1});
        guest(one).close();
        await("all were used")
                .until(() -> one.arrivals.size() == 2 && one.refused.size() == 1 && one.rejections.size() == 1);
        one.closeLifeline(one.address);
        await("only the ports are open")
                .until(() -> sockets.stream().filter(Channel::isOpen).count() == 2);
    }

    @Test
    void bytesAfterThePacketAreIgnored() throws IOException {
        RecordingEnd one = end();
        byte[] frame = {'G', 'D', 'S', '1', 0, 0, 0, 2, 10, 11};
        Socket guest = guest(one);
        guest.getOutputStream()
                .write(ByteBuffer.allocate(20).put(frame).put(frame).array());
        await("it arrives").until(() -> one.arrivals.size() == 1);
        await("it is closed").until(() -> isClosed(guest));
        assertThat(one.arrivals.get(0).packet()).isEqualTo(ByteBuffer.wrap(new byte[] {10, 11}));
        assertThat(one.arrivals).hasSize(1);
    }

    @Test
    void aPacketMayArriveInSmallPieces() throws IOException {
        RecordingEnd one = end();
        byte[] frame = {'G', 'D', 'S', '1', 0, 0, 0, 2, 10, 11};
        Socket guest = guest(one);
        guest.setTcpNoDelay(true);
        for (byte piece : frame) {
            guest.getOutputStream().write(piece);
        }
        await("it arrives").until(() -> one.arrivals.size() == 1);
        assertThat(one.rejections).isEmpty();
    }

    @Test
    void noPortStaysOpenIfUdpOrTcpIsTaken() throws IOException {
        InetAddress ip = InetAddress.getByName("127.0.0.1");
        List<Channel> sockets = new CopyOnWriteArrayList<>();
        EventLoopThread eventLoop = recordingSocketsIn(sockets);
        try (DatagramSocket taken = new DatagramSocket(new InetSocketAddress(ip, 0))) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> SocketTransport.bind(eventLoop, ip, port, TcpLimits.DEFAULT))
                    .isInstanceOf(IOException.class);
            assertThat(sockets).isNotEmpty().noneMatch(Channel::isOpen);
        }
    }

    @Test
    void closeReleasesPortAndThread() throws IOException {
        RecordingEnd one = end();
        one.eventLoop.rename("gossip-to-be-closed");
        one.eventLoop.close();
        InetAddress ip = one.address.inet();
        new ServerSocket(one.address.port(), 1, ip).close();
        new DatagramSocket(one.address.port(), ip).close();
        await("the thread has ended")
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(t -> t.getName().equals("gossip-to-be-closed")));
    }

    private RecordingEnd end() throws IOException {
        return end(new Limit());
    }

    private RecordingEnd end(Limit limit) throws IOException {
        return new RecordingEnd(opened(), limit.limits);
    }

    private EventLoopThread recordingSocketsIn(List<Channel> sockets) {
        OpenSockets recording = new OpenSockets() {
            @Override
            <S extends Closeable> S add(S socket) {
                if (socket instanceof Channel channel) {
                    sockets.add(channel);
                }
                return super.add(socket);
            }
        };
        EventLoopThread eventLoop = new EventLoopThread(recording, new Counters());
        eventLoops.add(eventLoop);
        return eventLoop;
    }

    private EventLoopThread opened() {
        EventLoopThread eventLoop = EventLoopThread.open(new Counters());
        eventLoops.add(eventLoop);
        return eventLoop;
    }

    private Socket guest(RecordingEnd end) throws IOException {
        return guest(end, "127.0.0.1");
    }

    private Socket guest(RecordingEnd end, String from) throws IOException {
        Socket guest = new Socket();
        guests.add(guest);
        guest.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        guest.connect(new InetSocketAddress(end.address.inet(), end.address.port()));
        guest.setSoTimeout(20_000);
        return guest;
    }

    private static boolean isClosed(Socket guest) {
        try {
            return guest.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true; // a reset, as some of our bytes were never read
        }
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static final class Limit {
        private TcpLimits limits = TcpLimits.DEFAULT;

        Limit inbound(int n) {
            limits = with(n, limits.inboundPerHost(), limits.outbound());
            return this;
        }

        Limit inboundPerHost(int n) {
            limits = with(limits.inbound(), n, limits.outbound());
            return this;
        }

        Limit frameTimeout(Duration timeout) {
            limits = withFrameTimeout(limits, timeout);
            return this;
        }

        Limit outbound(int n) {
            limits = with(limits.inbound(), limits.inboundPerHost(), n);
            return this;
        }

        private TcpLimits with(int inbound, int perHost, int outbound) {
            return new TcpLimits(
                    limits.frameTimeout(), limits.connectTimeout(), inbound, perHost, outbound, limits.lifelines());
        }
    }
}
