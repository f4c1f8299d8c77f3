package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Messages of each kind, and random rumors and metadata, for tests of the wire format. */
final class Samples {
    static final String CLUSTER = "test";
    static final NodeId A = new NodeId(Address.parse("10.0.0.1:7946"), 0x1122334455667788L >>> 3);
    static final NodeId B = new NodeId(Address.parse("[2001:db8::7]:80"), 1);

    private Samples() {}

    static List<Message> messages() {
        return List.of(
                new Message.Ping(1, -2, 0),
                new Message.Ping(1, -2, 300),
                new Message.PingRequest(3, B),
                new Message.Ack(Long.MIN_VALUE, 5, 0),
                new Message.Ack(Long.MIN_VALUE, 5, WireFormat.MAX_COUNTER),
                new Message.Nack(-6),
                new Message.Gossip(),
                new Message.Announcement(),
                new Message.Pull(9),
                new Message.MetadataRequest(List.of(A, B)),
                new Message.SyncRequest(9, 10, true, Collections.nCopies(64, (short) -3)),
                new Message.SyncRequest(-9, 0, false, Collections.nCopies(512, (short) 0x1234)),
                new Message.SyncReply(11, 6, BitSet.valueOf(new long[] {0x8001})),
                new Message.SyncReply(12, 9, new BitSet()),
                new Message.Unreachable("10.0.0.7", 8080),
                new Message.Unreachable("h".repeat(128), 65535),
                new Message.Replaced(7, 8),
                new Message.ViewRequest(),
                new Message.View(15, true),
                new Message.ReadRequest(new byte[] {1, 2}),
                new Message.ReadResponse(3, true, new byte[200]),
                new Message.Events(0, 1, 2, 3, true, List.of()),
                new Message.Events(1, 200, 3000, 200, false, events()),
                new Message.EventRequest(16, 170_000),
                new Message.Query(17, "a €", new byte[200]),
                new Message.QueryResponse(18, new byte[0]),
                new Message.QueryResponse(19, null));
    }

    private static List<Message.EventItem> events() {
        return List.of(
                new Message.Published("n".repeat(128), new byte[] {1, 2}),
                new Message.PublisherEnded(B, WireFormat.MAX_COUNTER, 3));
    }

    static List<Rumor> rumors(Random random) {
        List<Rumor> rumors = new ArrayList<>();
        for (int i = 0; i < random.nextInt(12); i++) {
            NodeId about = random.nextBoolean() ? nodeId(random) : A;
            long number = Math.max(1, random.nextLong() >>> 1 + random.nextInt(62));
            rumors.add(
                    switch (random.nextInt(5)) {
                        case 0 -> new Rumor.Alive(about, number);
                        case 1 -> new Rumor.Suspect(about, number, nodeId(random), evidence(random));
                        case 2 -> dead(about, number, random);
                        case 3 -> new Rumor.Left(about, number, random.nextInt(5000));
                        default -> new Rumor.MetadataVersion(about, number);
                    });
        }
        return rumors;
    }

    private static Rumor dead(NodeId about, long number, Random random) {
        NodeId secondReporter = random.nextBoolean() ? nodeId(random) : null;
        return new Rumor.Dead(about, number, nodeId(random), random.nextInt(5000), evidence(random), secondReporter);
    }

    private static FailureEvidence evidence(Random random) {
        return FailureEvidence.values()[random.nextInt(FailureEvidence.values().length)];
    }

    static NodeId nodeId(Random random) {
        byte[] ip = new byte[random.nextBoolean() ? 4 : 16];
        random.nextBytes(ip);
        ip[0] |= 1;
        return new NodeId(Address.of(ip, 1 + random.nextInt(65535)), 1 + (random.nextLong() >>> 3));
    }

    static NodeMetadata metadata(Random random) {
        List<Instance> instances = new ArrayList<>();
        for (int i = 0; i < random.nextInt(4); i++) {
            Map<String, String> metadata = new TreeMap<>();
            for (int j = 0; j < random.nextInt(4); j++) {
                metadata.put("key" + j, "wért €" + random.nextInt());
            }
            InstanceStatus[] statuses = InstanceStatus.values();
            instances.add(Instance.of("service" + i, "íd" + random.nextInt(), "host", random.nextInt(65536))
                    .withSecure(random.nextBoolean())
                    .withStatus(statuses[random.nextInt(statuses.length)])
                    .withVersion("1." + random.nextInt())
                    .withMetadata(metadata));
        }
        return new NodeMetadata(
                1 + random.nextInt(1000), new TreeMap<>(Map.of("zone", "z" + random.nextInt())), instances);
    }

    /** Writes a valid checksum into the packet. */
    static byte[] withChecksum(byte[] packet) {
        ByteBuffer bytes = ByteBuffer.wrap(packet);
        bytes.putInt(WireFormat.CHECKSUM_AT, Codec.checksum(bytes));
        return packet;
    }

    static byte[] packet(Message message, List<? extends Rumor> rumors) {
        PacketWriter writer = new PacketWriter(CLUSTER, 4096);
        writer.begin(A, B.generation(), message);
        rumors.forEach(rumor -> writer.add(RumorCodec.encode(rumor)));
        ByteBuffer packet = writer.finish();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(bytes);
        return bytes;
    }

    /** Reads a packet that must be valid. */
    static Packet read(byte[] packet) {
        return new PacketReader(CLUSTER).read(TransportKind.UDP, A.address(), ByteBuffer.wrap(packet));
    }

    /** Returns why a packet is invalid, or null if it is valid. */
    static DropReason rejection(byte[] packet) {
        try {
            read(packet);
            return null;
        } catch (InvalidPacketException e) {
            return e.reason();
        }
    }
}
