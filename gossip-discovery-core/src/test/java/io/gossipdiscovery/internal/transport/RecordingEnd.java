package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** A transport that records everything that arrives. */
final class RecordingEnd implements TransportListener {
    record Arrival(TransportKind kind, Address from, ByteBuffer packet) {}

    /**
     * Refuses connections. Unlike a port that a test has closed, the system never assigns this one
     * to another process that asks for a free port.
     */
    static final Address REFUSING = Address.parse("127.0.0.1:1");

    final EventLoopThread eventLoop;
    final List<Arrival> arrivals = new CopyOnWriteArrayList<>();
    final List<DropReason> rejections = new CopyOnWriteArrayList<>();
    final List<Address> delivered = new CopyOnWriteArrayList<>();
    final List<Address> refused = new CopyOnWriteArrayList<>();
    final List<Address> broken = new CopyOnWriteArrayList<>();
    final List<Address> strangers = new CopyOnWriteArrayList<>();
    final Transport transport;
    final Address address;

    /** Number of packets in the answer to a read-only client. */
    volatile int viewPackets = 1;

    /** Runs on the event loop for each request of a read-only client. */
    volatile Runnable onRequest = () -> {};

    /** Whether handling the next packet throws an error. */
    final AtomicBoolean failsOnce = new AtomicBoolean();

    RecordingEnd(EventLoopThread eventLoop, TcpLimits limits) throws IOException {
        this(eventLoop, InetAddress.getByName("127.0.0.1"), limits);
    }

    RecordingEnd(EventLoopThread eventLoop, InetAddress ip, TcpLimits limits) throws IOException {
        this.eventLoop = eventLoop;
        transport = SocketTransport.bind(eventLoop, ip, 0, limits);
        address = Address.of(ip, transport.port());
        eventLoop.loop().execute(() -> transport.open(this));
    }

    void send(TransportKind kind, Address to, byte[] packet) {
        eventLoop.loop().execute(() -> {
            if (kind == TransportKind.UDP) {
                transport.sendUdp(to, ByteBuffer.wrap(packet));

            } else {
                transport.sendTcp(to, ByteBuffer.wrap(packet));
            }
            transport.flush();
        });
    }

    /** Waits until the event loop has handled all sockets that it last found ready. */
    void awaitNextIteration() {
        eventLoop.loop().submit(() -> {}).syncUninterruptibly();
    }

    long count(String name) {
        return eventLoop.counters().snapshot().get(name);
    }

    void openLifeline(Address to, byte[] packet) {
        eventLoop.loop().execute(() -> transport.openLifeline(to, ByteBuffer.wrap(packet)));
        eventLoop.execute(transport::flush);
    }

    void closeLifeline(Address to) {
        eventLoop.loop().execute(() -> transport.closeLifeline(to));
    }

    @Override
    public void tcpChanged(Address to, TcpOutcome event) {
        switch (event) {
            case ACCEPTED -> delivered.add(to);
            case REFUSED -> refused.add(to);
            case LIFELINE_BROKEN -> broken.add(to);
        }
    }

    @Override
    public boolean packetReceived(TransportKind kind, Address from, ByteBuffer packet) {
        if (failsOnce.getAndSet(false)) {
            throw new OutOfMemoryError("a test");
        }
        ByteBuffer copy = ByteBuffer.allocate(packet.remaining()).put(packet).flip();
        arrivals.add(new Arrival(kind, from, copy));
        return true;
    }

    @Override
    public List<ByteBuffer> readOnlyRequestReceived(Address from, ByteBuffer request) {
        onRequest.run();
        return Collections.nCopies(viewPackets, request);
    }

    @Override
    public void refusalReceived(Address from) {
        strangers.add(from);
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        rejections.add(reason);
    }
}
