package io.gossipdiscovery.bench.micro;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Route;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The most frequent operations, in a cluster of 1,000 nodes with one service. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // set before the first run
public class Operations {
    private static final int NODES = 1_000;
    private static final int RUMORS = 10;
    private static final int BUDGET_BYTES = 1_400;
    private static final String CLUSTER = "default";
    private static final NodeId SELF = id(0);
    private static final NodeId OTHER = id(1);

    private final Message ping = new Message.Ping(42, 43, 0);
    private final PacketReader reader = new PacketReader(CLUSTER);
    private final PacketWriter writer = new PacketWriter(CLUSTER, BUDGET_BYTES);
    private byte[][] rumors;
    private ByteBuffer packet;
    private ByteBuffer pingWithoutRumors;
    private ByteBuffer smallPacket;
    private ByteBuffer fullPacket;
    private PacketCipher sender;
    private PacketCipher receiver;
    private Swim swim;
    private final List<Member> members = new ArrayList<>();
    private final Router router = Router.create();
    private CatalogKeeper keeper = new CatalogKeeper();
    private long now;
    private long replies;

    @Setup
    public void prepare() {
        for (int i = 0; i < NODES; i++) {
            members.add(member(i, MemberStatus.ALIVE));
        }
        keeper.update(List.copyOf(members), 0);
        rumors = new byte[RUMORS][];
        for (int i = 0; i < RUMORS; i++) {
            rumors[i] = RumorCodec.encode(new Rumor.Alive(id(i + 2), 7));
        }
        packet = copy(encode());
        writer.begin(OTHER, SELF.generation(), ping);
        pingWithoutRumors = copy(writer.finish());
        smallPacket = packetOf(200);
        fullPacket = packetOf(BUDGET_BYTES);
        KeyRing keys = KeyRing.parse(List.of(EncryptionKey.generate()), CLUSTER);
        sender = new PacketCipher(CLUSTER, keys, new Random(1));
        receiver = new PacketCipher(CLUSTER, keys, new Random(2));
        swim =
                new Swim(
                        SELF,
                        NodeConfig.lan(),
                        WireVersions.CURRENT,
                        RecordCodec.HINTS,
                        new Random(1),
                        outbox,
                        event -> {});
        swim.start(0, List.of());
        joinAll();
    }

    private void joinAll() {
        for (int i = 1; i < NODES; i++) {
            writer.begin(OTHER, SELF.generation(), new Message.Gossip());
            writer.add(RumorCodec.encode(new Rumor.Alive(id(i), 1)));
            swim.receive(1, TransportKind.UDP, OTHER.address(), writer.finish());
        }
        // Afterwards there are no rumors about the joins left to send.
        for (long t = 1; t < TimeUnit.SECONDS.toNanos(3); t += TimeUnit.MILLISECONDS.toNanos(5)) {
            swim.advance(t);
            now = t;
        }
        long before = replies;
        if (receivePing() != before + 1 || swim.peers() != NODES - 1) {
            throw new IllegalStateException("The node does not know all members or does not reply");
        }
    }

    /** The load balancer does this before each call. */
    @Benchmark
    public Route readRoutable() {
        return router.route(keeper.catalog(), "cart");
    }

    /** Writes a ping with ten rumors. */
    @Benchmark
    public ByteBuffer encode() {
        writer.begin(OTHER, SELF.generation(), ping);
        for (byte[] rumor : rumors) {
            writer.add(rumor);
        }
        return writer.finish();
    }

    /** Reads a ping with ten rumors. */
    @Benchmark
    public Packet decode() {
        packet.rewind();
        return reader.read(TransportKind.UDP, OTHER.address(), packet);
    }

    @Benchmark
    public ByteBuffer encryptAndDecrypt200Bytes() {
        return receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, smallPacket));
    }

    @Benchmark
    public ByteBuffer encryptAndDecrypt1400Bytes() {
        return receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, fullPacket));
    }

    /** Handles a ping without rumors and writes the ack. */
    @Benchmark
    public long receivePing() {
        pingWithoutRumors.rewind();
        swim.receive(now, TransportKind.UDP, OTHER.address(), pingWithoutRumors);
        return replies;
    }

    /** One of 1,000 members becomes suspect, or alive again. */
    @Benchmark
    public Catalog updateCatalog() {
        boolean isAlive = members.get(1).status() == MemberStatus.ALIVE;
        members.set(1, member(1, isAlive ? MemberStatus.SUSPECT : MemberStatus.ALIVE));
        keeper.update(List.copyOf(members), 0);
        return keeper.catalog();
    }

    /** Returns a packet of this size. Only its header is valid. */
    private ByteBuffer packetOf(int bytes) {
        writer.begin(OTHER, SELF.generation(), ping);
        writer.add(new byte[bytes - (BUDGET_BYTES - writer.room())]);
        return copy(writer.finish());
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    }

    private static NodeId id(int node) {
        return new NodeId(Address.of("10.0." + node / 250 + "." + (1 + node % 250), 7946), 1_000);
    }

    private static Member member(int node, MemberStatus status) {
        NodeId id = id(node);
        Instance instance = Instance.of("cart", "cart-" + node, id.address().host(), 8080);
        NodeMetadata metadata = NodeMetadata.first(new TreeMap<>()).next(List.of(instance));
        return new Member(id, status, 1, Optional.of(metadata));
    }

    private final Outbox outbox =
            new Outbox() {
                @Override
                public void sendUdp(Address to, ByteBuffer packet) {
                    replies++;
                }

                @Override
                public void sendTcp(Address to, ByteBuffer packet) {}

                @Override
                public void openLifeline(Address to, ByteBuffer packet) {}

                @Override
                public void closeLifeline(Address to) {}
            };
}
