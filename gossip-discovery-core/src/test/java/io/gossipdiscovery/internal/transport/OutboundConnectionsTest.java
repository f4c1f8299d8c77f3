package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.transport.RecordingEnd.REFUSING;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OutboundConnectionsTest {
    private static final byte[] PACKET = {1, 2, 3};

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
    void aRefusedConnectionIsReported() throws IOException {
        RecordingEnd one = end();

        one.send(TransportKind.TCP, REFUSING, PACKET);
        await("reported").until(() -> one.refused.equals(List.of(REFUSING)));
        assertThat(one.delivered).isEmpty();
        assertThat(one.count("tcp.failed")).isEqualTo(1);
    }

    @Test
    @Tag("linux")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems may refuse when a backlog is full")
    void aConnectionThatTimesOutIsNotReportedAsRefused() throws IOException {
        TcpLimits limits = new TcpLimits(Duration.ofMinutes(1), Duration.ofMillis(100), 8, 8, 8, 8);
        RecordingEnd one = new RecordingEnd(opened(), limits);
        // The kernel ignores connections that exceed the backlog.
        try (ServerSocket full = new ServerSocket(0, 1, one.address.inet())) {
            for (int i = 0; i < 8; i++) {
                one.send(TransportKind.TCP, one.address.withPort(full.getLocalPort()), PACKET);
            }
            await("all have ended").until(() -> one.count("tcp.sent") + one.count("tcp.failed") == 8);
        }
        assertThat(one.count("tcp.failed")).isPositive();
        assertThat(one.refused).isEmpty();
    }

    @Test
    void theEndOfAProcessBreaksItsLifelines() throws IOException {
        RecordingEnd one = end();
        RecordingEnd two = end();
        one.openLifeline(two.address, PACKET);
        await("its packet arrives").until(() -> two.arrivals.size() == 1);
        assertThat(two.arrivals.get(0).packet()).isEqualTo(ByteBuffer.wrap(PACKET));
        assertThat(one.broken).isEmpty();
        two.eventLoop.close();
        await("it breaks").until(() -> one.broken.equals(List.of(two.address)));
        assertThat(one.count("lifelines.opened")).isEqualTo(1);
        assertThat(one.count("lifelines.broken")).isEqualTo(1);
    }

    @Test
    void aLifelineThatCannotBeOpenedIsBroken() throws IOException {
        RecordingEnd one = end();

        one.openLifeline(REFUSING, PACKET);
        await("reported").until(() -> one.broken.equals(List.of(REFUSING)));
        assertThat(one.count("lifelines.opened")).isZero();
    }

    @Test
    void aLifelineThatThisNodeClosesIsNotBroken() throws IOException {
        RecordingEnd one = end();
        RecordingEnd two = end(1);
        one.openLifeline(two.address, PACKET);
        await("its packet arrives").until(() -> two.arrivals.size() == 1);
        one.closeLifeline(two.address);
        one.openLifeline(two.address, PACKET);

        await("the next lifeline has its place").until(() -> two.arrivals.size() == 2);
        one.awaitNextIteration();
        assertThat(one.broken).isEmpty();
    }

    @Test
    void atTheLimitTheOldestLifelineIsClosed() throws IOException {
        RecordingEnd host = end(2);
        RecordingEnd member = end();
        Socket oldest = lifeline(host);
        await("its packet arrives").until(() -> host.arrivals.size() == 1);
        member.openLifeline(host.address, PACKET);
        await("its packet arrives").until(() -> host.arrivals.size() == 2);
        lifeline(host);
        assertThat(isClosed(oldest)).isTrue();
        member.awaitNextIteration();
        assertThat(member.broken).isEmpty();
    }

    @Test
    void lifelinesDoNotCountAsOtherConnections() throws IOException {
        TcpLimits tight = limits(8, 1);
        RecordingEnd host = new RecordingEnd(opened(), tight);
        for (int i = 1; i <= 4; i++) {
            int heard = i;
            lifeline(host);
            await("its packet arrives").until(() -> host.arrivals.size() == heard);
        }
        assertThat(host.rejections).isEmpty();
    }

    @Test
    void aLifelineThatSendsMoreIsClosed() throws IOException {
        RecordingEnd host = end();
        Socket talker = lifeline(host);
        await("its packet arrives").until(() -> host.arrivals.size() == 1);
        talker.getOutputStream().write(1);
        assertThat(isClosed(talker)).isTrue();
        assertThat(host.arrivals).hasSize(1);
    }

    private Socket lifeline(RecordingEnd host) {
        try {
            Socket guest = guest(host);
            guest.getOutputStream().write(new byte[] {'G', 'D', 'L', '1', 0, 0, 0, 1, 7});
            return guest;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Socket guest(RecordingEnd host) throws IOException {
        Socket guest = new Socket();
        guests.add(guest);
        guest.connect(new InetSocketAddress(host.address.inet(), host.address.port()));
        guest.setSoTimeout(20_000);
        return guest;
    }

    private static boolean isClosed(Socket guest) {
        try {
            return guest.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private RecordingEnd end() throws IOException {
        return end(TcpLimits.DEFAULT.lifelines());
    }

    private RecordingEnd end(int lifelines) throws IOException {
        return new RecordingEnd(opened(), limits(lifelines, TcpLimits.DEFAULT.inbound()));
    }

    private static TcpLimits limits(int lifelines, int inbound) {
        TcpLimits usual = TcpLimits.DEFAULT;
        return new TcpLimits(
                usual.frameTimeout(),
                usual.connectTimeout(),
                inbound,
                usual.inboundPerHost(),
                usual.outbound(),
                lifelines);
    }

    private EventLoopThread opened() {
        EventLoopThread eventLoop = EventLoopThread.open(new Counters());
        eventLoops.add(eventLoop);
        return eventLoop;
    }
}
