package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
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
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.Visibility;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** One node under test. Its output is recorded, and the test moves its clock. */
public final class TestNode implements Outbox, MemberListener {
    public static final long MILLI = 1_000_000L;
    public static final NodeId SELF = nodeId(1, 10);

    /** A packet that the node sent. */
    public record Sent(
            TransportKind transport, Address to, long targetGeneration, Message message, List<Rumor> rumors) {}

    public final Swim swim;
    public final List<Sent> sent = new ArrayList<>();
    public final List<Sent> lifelines = new ArrayList<>();
    public final List<DropReason> rejections = new ArrayList<>();
    public final List<Member> changes = new ArrayList<>();
    public final List<Integer> healthScores = new ArrayList<>();
    public final List<Long> queries = new ArrayList<>();
    public final List<String> responses = new ArrayList<>();
    public final Map<Long, Visibility> endedWaits = new TreeMap<>();
    public final List<Long> events = new ArrayList<>();
    public final List<EventsLost> losses = new ArrayList<>();
    public boolean isRejoining;
    public int leavesCompleted;
    public int metadataThrottled;
    public int gossipThrottled;
    public long now = 5_000 * MILLI;

    private final NodeConfig config;
    private final RecordEncoder encoder;
    private final MemberDecoder decoder = new MemberDecoder(SELF.address(), it -> it.accept(this));
    private final Set<Sent> answeredLifelines = new HashSet<>();

    public TestNode(NodeConfig config) {
        this.config = config;
        encoder = new RecordEncoder(config.labels());
        swim = new Swim(SELF, config, WireVersions.CURRENT, RecordCodec.HINTS, new Random(1), this, decoder);
        swim.start(now, encoder.first());
    }

    /** A node with LAN timings that knows these members. */
    public static TestNode withMembers(NodeId... members) {
        return withMembers(NodeConfig.lan(), members);
    }

    public static TestNode withMembers(NodeConfig config, NodeId... members) {
        TestNode node = new TestNode(config);
        for (NodeId member : members) {
            node.receive(member, new Rumor.Alive(member, 1));
        }
        node.sent.clear();
        return node;
    }

    public static NodeId nodeId(int i, long generation) {
        return TestContext.nodeId(i, generation);
    }

    /** Metadata with one instance of a service. */
    public static Rumor.Metadata metadata(NodeId owner, long version, String service) {
        NodeMetadata metadata = new NodeMetadata(version, new TreeMap<>(), List.of(Instance.of(service, "i", "h", 1)));
        return new Rumor.Metadata(owner, version, TestRecords.encode(metadata));
    }

    /** Makes the node consider a member dead. */
    public void declareDead(NodeId member, NodeId reporter) {
        receive(reporter, new Rumor.Suspect(member, 1, reporter, NO_REPLY));
        run(1_100);
        receive(reporter, new Rumor.Dead(member, 1, reporter, 0, NO_REPLY, null));
    }

    /** A TCP connection to a member worked. */
    public void tcpAccepted(NodeId member) {
        swim.tcpChanged(now, member.address(), TcpOutcome.ACCEPTED);
    }

    /** A TCP connection to a member was refused. */
    public void tcpRefused(NodeId member) {
        swim.tcpChanged(now, member.address(), TcpOutcome.REFUSED);
    }

    /** Receives rumors. */
    public void receive(NodeId from, Rumor... rumors) {
        receive(from, new Message.Gossip(), rumors);
    }

    public void receive(NodeId from, Message message, Rumor... rumors) {
        receive(from, SELF.generation(), message, rumors);
    }

    public void receiveByTcp(NodeId from, Message message, Rumor... rumors) {
        receive(TransportKind.TCP, from, SELF.generation(), message, rumors);
    }

    public void receive(NodeId from, long targetGeneration, Message message, Rumor... rumors) {
        receive(TransportKind.UDP, from, targetGeneration, message, rumors);
    }

    private void receive(
            TransportKind transport, NodeId from, long targetGeneration, Message message, Rumor... rumors) {
        PacketWriter writer = new PacketWriter(config.cluster(), WireFormat.MAX_TCP_BYTES);
        writer.begin(from, targetGeneration, message);
        for (Rumor rumor : rumors) {
            writer.add(RumorCodec.encode(rumor));
        }
        swim.receive(now, transport, from.address(), writer.finish());
    }

    /** Lets time pass and runs each timer when it is due. */
    public void run(long millis) {
        long end = now + millis * MILLI;
        while (swim.nextDeadlineNanos() <= end) {
            now = swim.nextDeadlineNanos();
            swim.advance(now);
        }
        now = end;
    }

    /**
     * Lets time pass, and responses each UDP ping to a known member and the ping of each lifeline.
     * Returns what the node sent.
     */
    public List<Sent> runWithReplies(long millis) {
        List<Sent> all = new ArrayList<>();
        for (long end = now + millis * MILLI; now < end; ) {
            sent.clear();
            run(1);
            for (Sent packet : List.copyOf(sent)) {
                if (packet.message() instanceof Message.Ping ping
                        && packet.transport() == TransportKind.UDP
                        && packet.targetGeneration() != WireFormat.ANY_GENERATION) {
                    NodeId target = new NodeId(packet.to(), packet.targetGeneration());
                    receive(target, new Message.Ack(ping.sequence(), swim.viewHash(), 0));
                }
            }
            for (Sent line : List.copyOf(lifelines)) {
                if (answeredLifelines.add(line) && line.message() instanceof Message.Ping ping) {
                    NodeId target = new NodeId(line.to(), line.targetGeneration());
                    receiveByTcp(target, new Message.Ack(ping.sequence(), swim.viewHash(), 0));
                }
            }
            all.addAll(sent);
        }
        sent.clear();
        return all;
    }

    public List<Member> members() {
        return decoder.members();
    }

    public void setInstances(List<Instance> instances) {
        swim.setRecords(now, encoder.encode(instances, List.of()));
    }

    public Member member(NodeId node) {
        return members().stream()
                .filter(m -> m.id().address().equals(node.address()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the sent messages of one kind, and clears {@link #sent}. */
    public <M extends Message> List<M> takeSent(Class<M> kind) {
        List<M> taken = sent.stream()
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
        sent.clear();
        return taken;
    }

    /** Returns all sent rumors of one kind. */
    public <R extends Rumor> List<R> sentRumors(Class<R> kind) {
        return sent.stream()
                .flatMap(s -> s.rumors().stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        sent.add(read(TransportKind.UDP, to, packet));
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        sent.add(read(TransportKind.TCP, to, packet));
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        lifelines.add(read(TransportKind.TCP, to, packet));
    }

    @Override
    public void closeLifeline(Address to) {
        lifelines.removeIf(line -> line.to().equals(to));
    }

    private Sent read(TransportKind transport, Address to, ByteBuffer bytes) {
        Packet packet = new PacketReader(config.cluster()).read(transport, SELF.address(), bytes);
        return new Sent(transport, to, packet.targetGeneration(), packet.message(), packet.rumors());
    }

    @Override
    public void memberChanged(Member before, Member after) {
        changes.add(after);
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        rejections.add(reason);
    }

    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
    }

    @Override
    public void localHealthChanged(int score) {
        healthScores.add(score);
    }

    @Override
    public void gossipThrottled() {
        gossipThrottled++;
    }

    @Override
    public void metadataThrottled() {
        metadataThrottled++;
    }

    @Override
    public void visibilityWaitEnded(long waitId, Visibility visibility) {
        endedWaits.put(waitId, visibility);
    }

    @Override
    public void queryReceived(NodeId asker, Message.Query query) {
        queries.add(query.sequence());
    }

    @Override
    public void responseReceived(long sequence, NodeId member, byte[] payload) {
        responses.add(member + " " + Arrays.toString(payload));
    }

    @Override
    public void queryEnded(long sequence, List<NodeId> missing) {
        responses.add("missing " + missing);
    }

    @Override
    public void eventReceived(UserEvent event) {
        events.add(event.number());
    }

    @Override
    public void eventsLost(EventsLost lost) {
        losses.add(lost);
    }

    @Override
    public void leaveCompleted() {
        leavesCompleted++;
    }
}
