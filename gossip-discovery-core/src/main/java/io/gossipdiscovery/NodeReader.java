package io.gossipdiscovery;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.encryption.KeySource;
import io.gossipdiscovery.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberReport;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.text.Printable;
import io.gossipdiscovery.seeds.Seeds;
import io.gossipdiscovery.swim.membership.ReceivedMetadata;
import io.gossipdiscovery.swim.message.InvalidPacketException;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.message.Packet;
import io.gossipdiscovery.swim.message.PacketReader;
import io.gossipdiscovery.swim.message.PacketWriter;
import io.gossipdiscovery.swim.message.Rumor;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.message.WireFormat;
import io.gossipdiscovery.transport.Frame;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the cluster over TCP without joining it, for batch jobs and tools.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.lan().cluster("shop").seeds("10.0.0.8:7946");
 * NodeReader reader = new NodeReader(config);
 * Catalog catalog = reader.catalog();
 * List<Member> members = reader.members(Address.parse("10.0.0.9:7946"));
 * }</pre>
 *
 * <p>Thread-safe. Each method opens a connection, and throws an {@link IOException} if there is no
 * answer within some seconds.
 */
public final class NodeReader {

    private static final int TIMEOUT_MILLIS = 2_000;

    private final String cluster;
    private final Seeds seeds;
    private final PacketReader reader;
    private final PacketCipher cipher; // guarded by itself
    private final SecureRandom random = new SecureRandom();

    /**
     * Creates a reader. Uses only the cluster name, the keys and the seeds of the configuration.
     *
     * @throws IllegalArgumentException if a key or a seed is invalid
     */
    public NodeReader(GossipConfig config) {
        cluster = config.cluster();
        seeds = Seeds.parse(config.seeds());
        reader = new PacketReader(cluster);
        cipher = new PacketCipher(cluster, new KeySource(config).read(), random);
    }

    /** Thrown if the contacted node uses a different key or cluster name than this reader. */
    public static final class WrongKeyException extends IOException {
        private static final long serialVersionUID = 1L;

        private WrongKeyException() {
            super(
                    "the node uses another key or cluster name. Set the same security.key and"
                            + " cluster here");
        }
    }

    /** Returns the services of the cluster, as known to the first seed that answers. */
    public Catalog catalog() throws IOException {
        IOException failure = new IOException("the seeds lead to no address");
        for (Address seed : seeds.resolve()) {
            try {
                return Catalog.EMPTY.next(members(seed));
            } catch (IOException e) {
                failure = new IOException("no answer from " + seed + ": " + e.getMessage(), e);
            }
        }
        throw failure;
    }

    /**
     * Returns all members that a node knows, the node itself first. Leaves out the instances that a
     * node on this machine would drop.
     */
    public List<Member> members(Address node) throws IOException {
        List<Rumor> rumors = new ArrayList<>();
        int parts = 0;
        Answer answer = ask(node, new Message.ViewRequest());
        for (Packet part : answer.parts()) {
            if (!(part.message() instanceof Message.View view) || view.part() != parts++) {
                throw unexpected(part);
            }
            rumors.addAll(part.rumors());
        }
        return members(rumors, answer.here());
    }

    /** Returns a node's report on its traffic with each member, without member histories. */
    public List<MemberReport> reports(Address node) throws IOException {
        return reports(node, null);
    }

    /** Returns what a node remembers about a member, or empty if it does not know the member. */
    public Optional<MemberReport> report(Address node, Address member) throws IOException {
        return reports(node, member).stream().findFirst();
    }

    private List<MemberReport> reports(Address node, @Nullable Address member) throws IOException {
        Packet answer = ask(node, new Message.ReportRequest(member)).parts().get(0);
        if (answer.message() instanceof Message.Report report) {
            return report.members();
        }
        throw unexpected(answer);
    }

    /** Sends a request and returns all parts of the answer. */
    private Answer ask(Address node, Message request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(node.inet(), node.port()), TIMEOUT_MILLIS);
            // The answer must echo this random generation, which prevents replay attacks.
            long generation = random.nextLong(1, NodeId.MAX_GENERATION);
            Address here = Address.of(socket.getLocalAddress(), socket.getLocalPort());
            send(socket, new NodeId(here, generation), request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            List<Packet> parts = new ArrayList<>();
            Packet part;
            do {
                part = readPacket(in, node);
                parts.add(part);
                boolean isFromOneNode = part.sender().equals(parts.get(0).sender());
                if (part.targetGeneration() != generation || !isFromOneNode) {
                    throw unexpected(part);
                }
            } while (part.message() instanceof Message.View view && !view.isLast());
            return new Answer(here, parts);
        } catch (EOFException e) {
            throw new IOException("it is no node of cluster '" + cluster + "'", e);
        }
    }

    private void send(Socket socket, NodeId self, Message message) throws IOException {
        PacketWriter writer = new PacketWriter(cluster, WireFormat.MAX_TCP_BYTES);
        writer.begin(self, WireFormat.ANY_GENERATION, message);
        ByteBuffer request;
        synchronized (cipher) {
            request = cipher.encrypt(TransportKind.TCP, writer.finish());
        }
        socket.getOutputStream().write(Frame.QUERY.wrap(request).array());
    }

    private Packet readPacket(DataInputStream in, Address from) throws IOException {
        int preamble = in.readInt();
        int length = in.readInt();
        if (Frame.of(preamble) != Frame.PACKET || length < 0 || length > Frame.MAX_BYTES) {
            throw new IOException("it is no gossip node");
        }
        ByteBuffer packet = ByteBuffer.wrap(in.readNBytes(length));
        if (PacketCipher.isRefusal(packet)) {
            throw new WrongKeyException();
        }
        try {
            synchronized (cipher) {
                packet = cipher.decrypt(TransportKind.TCP, packet);
            }
            return reader.read(TransportKind.TCP, from, packet);
        } catch (InvalidPacketException e) {
            throw new IOException("invalid answer: " + e.reason(), e);
        }
    }

    private static IOException unexpected(Packet packet) {
        return new IOException("unexpected answer: " + Printable.of(packet.message()));
    }

    private static List<Member> members(List<Rumor> rumors, Address here) {
        Map<NodeId, NodeMetadata> metadata = new HashMap<>();
        for (Rumor rumor : rumors) {
            if (rumor instanceof Rumor.Metadata m) {
                NodeMetadata decoded = ReceivedMetadata.read(m, here, reason -> {});
                if (decoded != null) {
                    metadata.put(m.about(), decoded);
                }
            }
        }
        return rumors.stream()
                .filter(Rumor.StatusRumor.class::isInstance)
                .map(Rumor.StatusRumor.class::cast)
                .map(
                        status ->
                                new Member(
                                        status.about(),
                                        status.status(),
                                        status.incarnation(),
                                        Optional.ofNullable(metadata.get(status.about()))))
                .toList();
    }

    /** The packets of an answer, and the address of this machine at which they arrived. */
    private record Answer(Address here, List<Packet> parts) {}
}
