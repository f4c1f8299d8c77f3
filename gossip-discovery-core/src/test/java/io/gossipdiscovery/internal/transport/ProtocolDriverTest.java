package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Listeners;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the driver with the real protocol and real sockets. */
class ProtocolDriverTest implements ProtocolDriver.Owner, MemberListener, Outbox {
    private static final Instance CART = Instance.of("cart", "1", "127.0.0.1", 80);

    private final EventLoopThread eventLoop = EventLoopThread.open(new Counters());
    private final AtomicInteger turns = new AtomicInteger();

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final InetAddress ip = Address.parse("127.0.0.1:1").inet();
    private Transport transport;
    private Swim swim;
    private ProtocolDriver driver;
    private volatile boolean observerThrows;
    private volatile boolean turnEndThrows;

    @BeforeEach
    void start() throws IOException {
        transport = SocketTransport.bind(eventLoop, ip, 0, TcpLimits.DEFAULT);
        NodeId self = new NodeId(Address.of(ip, transport.port()), 1);
        Listeners listeners = event -> event.accept(this);
        swim = new Swim(
                self, NodeConfig.local(), WireVersions.CURRENT, RecordCodec.HINTS, new Random(1), this, listeners);
        driver = new ProtocolDriver(eventLoop, transport, swim, listeners, this);
        driver.start(List.of());
        await("the first turn ends").until(() -> turns.get() > 0);
    }

    @AfterEach
    void close() {
        eventLoop.close();
    }

    @Test
    void theProtocolIsWokenAtItsDeadlines() {
        int before = turns.get();
        await("timers run").until(() -> turns.get() > before + 3);
        assertThat(eventLoop.firstFailure()).isNotDone();
    }

    @Test
    void anExceptionOfTheProtocolIsReportedAndTheLoopGoesOn() {
        observerThrows = true;
        driver.command(now ->
                swim.setRecords(now, List.of(new MetadataRecord(new RecordKey(1, 0), new byte[1], null))));
        await("reported").until(() -> eventLoop.counters().snapshot().get("failures") == 1);
        assertThat(eventLoop.firstFailure().join()).hasMessage("a listener");
        observerThrows = false;
        int before = turns.get();
        await("timers still run").until(() -> turns.get() > before + 3);
    }

    @Test
    void anExceptionAtTheEndOfATurnIsReported() {
        CountDownLatch told = new CountDownLatch(1);
        driver.command(now -> turnEndThrows = true);
        await("reported").until(eventLoop.firstFailure()::isDone);
        turnEndThrows = false;
        driver.command(now -> told.countDown());
        await("commands still run").until(() -> told.getCount() == 0);
    }

    @Test
    void commandsOfOneTurnEndItOnce() {
        CountDownLatch done = new CountDownLatch(1);
        int[] ends = new int[2];
        eventLoop.loop().execute(() -> {
            ends[0] = turns.get();
            for (int i = 0; i < 50; i++) {
                driver.command(now -> ends[1] = turns.get());
            }
            driver.command(now -> done.countDown());
        });
        await("all commands ran").until(() -> done.getCount() == 0);
        assertThat(ends[1] - ends[0]).as("ends until the last of them").isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 400})
    void afterAPauseAllWaitingPacketsComeBeforeTimers(int lateMillis) throws IOException {
        driver.command(now -> swim.setSeeds(now, List.of(Address.parse("127.0.0.9:1"))));
        await("a seed is asked").until(() -> events.contains("sent"));
        CountDownLatch pause = new CountDownLatch(1);
        AtomicLong alarm = new AtomicLong(Long.MAX_VALUE);
        driver.command(now -> {
            // A new seed makes the timer that asks the seeds the next one.
            swim.setSeeds(now, List.of(Address.parse("127.0.0.9:2")));
            alarm.set(swim.nextDeadlineNanos());
            awaitOver(pause);
        });
        await("the event loop is blocked").until(() -> alarm.get() != Long.MAX_VALUE);
        events.clear();
        sendGarbage(200, 4);
        long late = TimeUnit.MILLISECONDS.toNanos(lateMillis);
        await("a timer is late").until(() -> System.nanoTime() - alarm.get() > late);
        pause.countDown();
        await("a seed is asked again").until(() -> events.contains("sent"));
        assertThat(events.indexOf("sent")).as("packets read before").isEqualTo(204);
    }

    /** The end of a turn sends what is queued, such as the reply to a packet with a wrong key. */
    @Test
    void aRejectedPacketEndsATurn() {
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        eventLoop.execute(() -> {
            int before = turns.get();
            driver.packetRejected(Address.parse("127.0.0.9:1"), DropReason.UNKNOWN_KEY);
            eventLoop.execute(() -> ended.complete(turns.get() - before));
        });
        assertThat(ended.join()).isPositive();
    }

    @Test
    void aStoppedDriverIgnoresInput() {
        driver.stop();
        CountDownLatch ran = new CountDownLatch(1);
        driver.command(now -> ran.countDown());
        CountDownLatch afterwards = new CountDownLatch(1);
        eventLoop.loop().execute(afterwards::countDown);
        await("the event loop has continued").until(() -> afterwards.getCount() == 0);
        assertThat(ran.getCount()).isEqualTo(1);
    }

    private void sendGarbage(int datagrams, int streams) throws IOException {
        InetSocketAddress node = new InetSocketAddress(ip, transport.port());
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < datagrams; i++) {
                socket.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, node));
            }
        }
        for (int i = 0; i < streams; i++) {
            try (Socket socket = new Socket(node.getAddress(), node.getPort())) {
                socket.getOutputStream().write(1);
            }
        }
    }

    private static void awaitOver(CountDownLatch pause) {
        try {
            pause.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        events.add("sent");
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        events.add("sent");
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {}

    @Override
    public void closeLifeline(Address to) {}

    @Override
    public void packetRejected(Address from, DropReason reason) {
        events.add("rejected");
    }

    @Override
    public void iterationEnded(Swim swim) {
        turns.incrementAndGet();
        if (turnEndThrows) {
            throw new IllegalStateException("the turn's end");
        }
    }

    @Override
    public Optional<byte[]> readOnlyRequestReceived(Swim swim, byte[] request) {
        return Optional.empty();
    }

    @Override
    public void snapshotChanged(MemberSnapshot before, MemberSnapshot after) {
        if (observerThrows) {
            throw new IllegalStateException("a listener");
        }
    }
}
