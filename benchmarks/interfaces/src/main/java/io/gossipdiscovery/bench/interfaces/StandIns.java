package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The other members of the application's cluster. They have their own addresses and encrypted sessions, but share one
 * UDP socket, one TCP port and one protocol, which replies in the name of whichever member was addressed. What one of
 * them hears, all therefore know at once.
 */
final class StandIns implements Outbox, AutoCloseable {
    static final int PORT = 7946;
    static final String CLUSTER = "default";
    static final String KEY = Base64.getEncoder().encodeToString(new SecureRandom().generateSeed(32));
    static final KeyRing KEYS = KeyRing.parse(List.of(KEY), CLUSTER);
    static final Address APPLICATION = Address.of("127.0.0.1", 7900);

    private static final int UDP_BYTES = 1_400;
    private static final int MEMBERS_PER_PACKET = 20;

    private final long firstGeneration = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1);
    private final List<StandIn> members;
    private final Swim swim;
    private final PacketReader reader = new PacketReader(CLUSTER);
    private final PacketCipher udpCipher = new PacketCipher(CLUSTER, KEYS, new SecureRandom());
    private final DatagramSocket udp = new DatagramSocket(PORT);
    private final ServerSocket tcp = new ServerSocket(PORT, 1024);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, List<Packet>> answers = new ConcurrentHashMap<>();
    private final Queue<Runnable> ownAcks = new ArrayDeque<>();
    private final AtomicLong packets = new AtomicLong();
    private final Set<Long> queries = ConcurrentHashMap.newKeySet();
    private StandIn addressed;
    private volatile @Nullable NodeId application;

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks end with the timer
    StandIns(Shape shape, Setup setup) throws IOException {
        Map<String, String> labels = setup == Setup.CALLS ? Map.of(CallsModule.LABEL, "true") : Map.of();
        members = IntStream.range(0, shape.members())
                .mapToObj(it -> new StandIn(shape, labels, it, firstGeneration + it))
                .toList();
        addressed = members.get(0);
        swim = new Swim(
                addressed.id(),
                NodeConfig.lan(),
                WireVersions.CURRENT,
                RecordCodec.HINTS,
                new Random(1),
                this,
                it -> {});
        swim.start(System.nanoTime(), addressed.records(InstanceStatus.UP));
        members.stream().skip(1).forEach(it -> learn(it, it.join(InstanceStatus.UP)));
        udp.setReceiveBufferSize(4 << 20);
        inBackground(this::receiveUdp);
        inBackground(this::acceptTcp);
        timer.scheduleWithFixedDelay(this::probe, 1, 1, TimeUnit.SECONDS);
        timer.scheduleWithFixedDelay(this::advance, 0, 10, TimeUnit.MILLISECONDS);
    }

    /** Returns the number of packets that all stand-ins have received. */
    long packets() {
        return packets.get();
    }

    /** Returns the number of different queries, each of which may have reached many stand-ins. */
    long queries() {
        return queries.size();
    }

    /** Restarts the members of a service in turn, and gossips each change to the application once. */
    void change(String service, int number) {
        List<StandIn> replicas = members.stream()
                .skip(1) // the shared protocol has the id of the first member
                .filter(it -> it.service().equals(service))
                .toList();
        synchronized (this) {
            StandIn member = replicas.get(number / StandIn.CHANGES_PER_RESTART % replicas.size());
            List<Rumor> rumors = member.change();
            learn(member, rumors);
            send(TransportKind.UDP, members.get(0), new Message.Gossip(), rumors);
        }
    }

    /** Restarts all members, as fast as the application reads. */
    void restartAll() throws IOException {
        for (int first = 1; first < members.size(); first += MEMBERS_PER_PACKET) {
            for (int step = 0; step < StandIn.CHANGES_PER_RESTART; step++) {
                writeTcp(changeAll(members.subList(first, Math.min(members.size(), first + MEMBERS_PER_PACKET))));
            }
        }
    }

    private synchronized ByteBuffer changeAll(List<StandIn> batch) {
        List<Rumor> rumors = batch.stream().flatMap(it -> it.change().stream()).toList();
        learn(batch.get(0), rumors);
        StandIn from = members.get(0);
        long to = Objects.requireNonNull(application).generation();
        return from.cipher().encrypt(TransportKind.TCP, encode(from.id(), to, new Message.Announcement(), rumors));
    }

    /** Makes the next read-only requests get current answers. */
    void forgetAnswers() {
        answers.clear();
    }

    private void learn(StandIn from, List<Rumor> rumors) {
        ByteBuffer packet = encode(from.id(), firstGeneration, new Message.Announcement(), rumors);
        swim.receive(System.nanoTime(), TransportKind.TCP, from.id().address(), packet);
    }

    /** In a cluster of any size, a member gets one probe a second. */
    private synchronized void probe() {
        StandIn from = members.get(ThreadLocalRandom.current().nextInt(members.size()));
        send(TransportKind.UDP, from, new Message.Ping(System.nanoTime(), swim.viewHash(), 0), List.of());
    }

    private synchronized void advance() {
        addressed = members.get(0);
        swim.advance(System.nanoTime());
        for (Runnable ack = ownAcks.poll(); ack != null; ack = ownAcks.poll()) {
            ack.run();
        }
    }

    private void receiveUdp() throws IOException {
        byte[] buffer = new byte[1 << 16];
        while (true) {
            DatagramPacket datagram = new DatagramPacket(buffer, buffer.length);
            udp.receive(datagram);
            ByteBuffer bytes = udpCipher.decrypt(TransportKind.UDP, ByteBuffer.wrap(buffer, 0, datagram.getLength()));
            Packet packet = reader.read(TransportKind.UDP, APPLICATION, bytes);
            // The socket does not tell to which address a datagram was sent, but its generation does.
            long generation = Math.max(firstGeneration, packet.targetGeneration());
            handle(members.get((int) ((generation - firstGeneration) % members.size())), packet);
        }
    }

    private void acceptTcp() throws IOException {
        while (true) {
            Socket socket = tcp.accept();
            inBackground(() -> serve(socket));
        }
    }

    private void serve(Socket socket) throws IOException {
        try (socket) {
            StandIn to = members.get(Shape.memberAt(Address.of(socket.getLocalAddress(), PORT)));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            Frame frame = Frame.of(in.readInt());
            Packet packet = readTcp(in, to);
            if (frame == Frame.READ_ONLY) {
                for (Packet part : answer(packet.message())) {
                    ByteBuffer bytes = encode(to.id(), packet.sender().generation(), part.message(), part.rumors());
                    socket.getOutputStream()
                            .write(Frame.PACKET.wrap(encrypt(to, bytes)).array());
                }
                return;
            }
            handle(to, packet);
            if (frame == Frame.LIFELINE) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /** A stand-in answers the command line with what the application answers to the same request. */
    private List<Packet> answer(Message request) {
        String key = request instanceof Message.ReadRequest it ? Arrays.toString(it.content()) : "";
        return answers.computeIfAbsent(key, any -> {
            StandIn from = members.get(0);
            try (Socket socket = new Socket(APPLICATION.inet(), APPLICATION.port())) {
                ByteBuffer bytes = encode(from.id(), WireFormat.ANY_GENERATION, request, List.of());
                socket.getOutputStream()
                        .write(Frame.READ_ONLY.wrap(encrypt(from, bytes)).array());
                DataInputStream in = new DataInputStream(socket.getInputStream());
                List<Packet> parts = new ArrayList<>();
                while (in.readNBytes(Integer.BYTES).length > 0) {
                    parts.add(readTcp(in, from));
                }
                return parts;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Packet readTcp(DataInputStream in, StandIn to) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        synchronized (this) {
            return reader.read(TransportKind.TCP, APPLICATION, to.cipher().decrypt(TransportKind.TCP, bytes));
        }
    }

    private synchronized ByteBuffer encrypt(StandIn from, ByteBuffer packet) {
        return from.cipher().encrypt(TransportKind.TCP, packet);
    }

    private synchronized void handle(StandIn to, Packet packet) {
        packets.incrementAndGet();
        application = packet.sender();
        Message reply = null;
        if (packet.message() instanceof Message.PingRequest it) {
            reply = new Message.Ack(it.sequence(), swim.viewHash(), 0);
        } else if (packet.message() instanceof Message.Query it) {
            queries.add(it.sequence());
            byte[] response = it.name().endsWith(".calls") ? CallReports.of(to.service()) : it.payload();
            reply = new Message.QueryResponse(it.sequence(), response);
        } else if (packet.message() instanceof Message.Events it) {
            reply = it.mustConfirm()
                    ? new Message.EventRequest(it.first() + it.items().size(), 1_000_000)
                    : null;
        } else {
            addressed = to;
            long target = Math.min(firstGeneration, packet.targetGeneration());
            ByteBuffer bytes = encode(packet.sender(), target, packet.message(), packet.rumors());
            swim.receive(System.nanoTime(), packet.transport(), APPLICATION, bytes);
        }
        if (reply != null) {
            send(packet.transport(), to, reply, List.of());
        }
    }

    private void send(TransportKind wanted, StandIn from, Message message, List<Rumor> rumors) {
        NodeId to = application;
        if (to == null) {
            return;
        }
        ByteBuffer plain = encode(from.id(), to.generation(), message, rumors);
        if (wanted == TransportKind.TCP || plain.remaining() > UDP_BYTES) {
            ByteBuffer bytes = encrypt(from, plain);
            inBackground(() -> writeTcp(bytes));
            return;
        }
        byte[] bytes = from.cipher().encrypt(TransportKind.UDP, plain).array();
        try {
            udp.send(new DatagramPacket(bytes, bytes.length, APPLICATION.inet(), APPLICATION.port()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the application has handled the packet, because it then closes the connection. */
    private static void writeTcp(ByteBuffer packet) throws IOException {
        try (Socket socket = new Socket(APPLICATION.inet(), APPLICATION.port())) {
            socket.getOutputStream().write(Frame.PACKET.wrap(packet).array());
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    private static ByteBuffer encode(NodeId from, long toGeneration, Message message, List<Rumor> rumors) {
        PacketWriter writer = new PacketWriter(CLUSTER, WireFormat.MAX_TCP_BYTES);
        writer.begin(from, toGeneration, message);
        rumors.stream().map(RumorCodec::encode).forEach(writer::add);
        return writer.finish();
    }

    /** Passes a packet of the protocol on to the application. Its pings to stand-ins are answered later, as it is not reentrant. */
    private void forward(TransportKind transport, Address to, ByteBuffer bytes) {
        Packet packet = reader.read(transport, to, bytes);
        if (to.equals(APPLICATION)) {
            send(transport, addressed, packet.message(), packet.rumors());
        } else if (packet.message() instanceof Message.Ping ping) {
            Message ack = new Message.Ack(ping.sequence(), ping.viewHash(), 1);
            ByteBuffer reply = encode(new NodeId(to, packet.targetGeneration()), firstGeneration, ack, List.of());
            ownAcks.add(() -> swim.receive(System.nanoTime(), transport, to, reply));
        }
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        forward(TransportKind.UDP, to, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        forward(TransportKind.TCP, to, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        sendTcp(to, packet);
    }

    @Override
    public void closeLifeline(Address to) {}

    private interface Io {
        void run() throws IOException;
    }

    private void inBackground(Io task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException e) {
                // The other side has gone, or this cluster is closed.
            }
        });
    }

    @Override
    public void close() throws IOException {
        timer.shutdownNow();
        udp.close();
        tcp.close();
        threads.shutdown();
    }
}
