package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One node with its protocol, catalog, history and problems, which runs on the calling thread in
 * virtual time. Its peers are scripted: they register instances and answer pings. Only the node's
 * own work is counted. It has no sockets and no encryption, whose cost for each packet is constant
 * and would hide growth.
 */
final class MeasuredNode implements Outbox, CatalogDriver.Host {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final NodeConfig CONFIG = NodeConfig.lan();

    /** This many members run the same services. */
    private static final int REPLICAS = 10;

    private static final int FIRST_PEER = 10;
    private static final int DEATHS_PER_PACKET = 32;

    static final int SURVIVORS = 3;

    /** The average cost of one operation. */
    record Cost(double allocatedBytes, double packets, double cpuMicros) {}

    private record Sent(TransportKind transport, Address to, ByteBuffer bytes) {}

    private final NodeId self;
    private final int instances;
    private final int replicas;
    private final CatalogDriver state = new CatalogDriver(this);
    private final History history;
    private final ProblemMonitor problems;
    private final MemberDecoder decoder;
    private final Swim swim;
    private final List<Visibility> visibilities = new ArrayList<>();
    private final Queue<Sent> sent = new ArrayDeque<>();
    private final Queue<PortCheckScheduler.Check> checks = new ArrayDeque<>();
    private final PacketReader reader = new PacketReader(CONFIG.cluster());
    private final PacketWriter writer = new PacketWriter(CONFIG.cluster(), WireFormat.MAX_TCP_BYTES);

    private int peers;
    private long version = 1;
    private long now;
    private long wakeUpNanos = Long.MAX_VALUE;
    private long allocatedBytes;
    private long packets;
    private long cpuNanos;

    private MeasuredNode(int number, int instances, int replicas) {
        this.replicas = replicas;
        this.instances = instances;
        self = id(number);
        history = new History(self, () -> Instant.EPOCH.plusNanos(now), () -> 0, it -> {});
        problems = new ProblemMonitor(state, history, any -> Optional.empty(), () -> {}, () -> {});
        SwimListener waits = new SwimListener() {
            @Override
            public void visibilityWaitEnded(long waitId, Visibility visibility) {
                visibilities.add(visibility);
            }
        };
        decoder = new MemberDecoder(self.address(), List.<SwimListener>of(state, history, waits)::forEach);
        swim = new Swim(self, CONFIG, WireVersions.CURRENT, RecordCodec.HINTS, new Random(number), this, decoder);
        handle(() -> swim.start(now, List.of()));
    }

    /**
     * Returns a node in a cluster that has settled, whose members have this many instances each.
     */
    static MeasuredNode among(int members, int instances) {
        return among(members, instances, REPLICAS);
    }

    /** Does the same as {@link #among(int, int)}, with this many members for each service. */
    static MeasuredNode among(int members, int instances, int replicas) {
        MeasuredNode node = new MeasuredNode(1, instances, replicas);
        IntStream.range(1, members).forEach(it -> node.addPeer(new Message.Announcement()));
        node.run(Duration.ofMinutes(3));
        assertThat(node.state.members()).hasSize(members).allMatch(Member::isVisible);
        return node;
    }

    /** Measures a second in which the node probes one peer, and answers the probe of another. */
    Cost idleSecond(int repeats) {
        return measure(
                repeats, () -> receive(TransportKind.UDP, id(FIRST_PEER), new Message.Ping(now, swim.viewHash(), 1)));
    }

    /** Measures a second in which the node hears of one changed value, and passes it on. */
    Cost change(int repeats) {
        NodeId peer = id(FIRST_PEER);
        Cost cost = measure(repeats, () -> {
            MemberMetadata next = metadata(0, ++version);
            List<RecordKey> changed = List.of(next.records().get(0).key());
            Rumor rumor = instances == 1 ? next.toRumor(peer) : next.toDelta(peer, version - 1, changed);
            receive(TransportKind.UDP, peer, new Message.Gossip(), rumor);
        });
        assertThat(state.catalog().all("service-0-0").get(0).instance().metadata())
                .containsValue("" + version);
        return cost;
    }

    /** Measures a second in which the node hears of one new member, and passes it on. */
    Cost join(int repeats) {
        Cost cost = measure(repeats, () -> addPeer(new Message.Gossip()));
        assertThat(swim.peers()).isEqualTo(peers);
        return cost;
    }

    /** Measures the wait of a start or a shutdown, which must succeed within its two seconds. */
    Cost waitAsAtStart() {
        double fraction = Limits.fractionToConfirm(peers);
        visibilities.clear();
        Cost cost = measure(1, () -> {
            handle(() ->
                    swim.awaitVisible(now, 1, fraction, Duration.ofSeconds(2).toNanos()));
            run(Duration.ofSeconds(2));
        });
        assertThat(visibilities).singleElement().matches(it -> it.reaches(fraction) && it.members() == peers);
        return cost;
    }

    /** Measures a wait until all peers have confirmed this node's metadata. */
    Cost waitUntilVisible(int repeats) {
        visibilities.clear();
        Cost cost = measure(repeats, () -> {
            handle(() -> swim.awaitVisible(now, 1, 1, Duration.ofMinutes(1).toNanos()));
            run(Duration.ofSeconds(5));
        });
        assertThat(visibilities).hasSize(repeats).containsOnly(new Visibility(peers, peers));
        return cost;
    }

    /**
     * Measures the time until the catalog has only the instances of three surviving peers. The
     * others are killed, so their ports refuse. The survivors report the deaths in full packets.
     */
    Cost massLoss() {
        allocatedBytes = 0;
        packets = 0;
        cpuNanos = 0;
        int all = peers;
        peers = SURVIVORS;
        for (int first = SURVIVORS; first < all; first += DEATHS_PER_PACKET) {
            for (int reporter = 0; reporter < 2; reporter++) {
                NodeId from = id(FIRST_PEER + reporter);
                Rumor[] reports = IntStream.range(first, Math.min(all, first + DEATHS_PER_PACKET))
                        .mapToObj(it ->
                                new Rumor.Suspect(id(FIRST_PEER + it), 1, from, FailureEvidence.CONNECTION_REFUSED))
                        .toArray(Rumor[]::new);
                receive(TransportKind.UDP, from, new Message.Gossip(), reports);
            }
            answerChecks();
        }
        while (!checks.isEmpty()) {
            answerChecks();
        }
        assertThat(state.catalog().services().stream().flatMap(it -> state.catalog().all(it).stream()))
                .hasSize(SURVIVORS * instances);
        return new Cost(allocatedBytes, packets, cpuNanos / 1e3);
    }

    /** Refuses the running checks after a round trip. Each result wakes the event loop. */
    private void answerChecks() {
        run(Duration.ofMillis(1));
        for (int left = checks.size(); left > 0; left--) {
            PortCheckScheduler.Check check = checks.remove();
            handle(() -> state.checked(check, TcpProbe.Result.REFUSED, now));
        }
    }

    private Cost measure(int repeats, Runnable operation) {
        allocatedBytes = 0;
        packets = 0;
        cpuNanos = 0;
        for (int i = 0; i < repeats; i++) {
            operation.run();
            run(Duration.ofSeconds(1));
        }
        return new Cost((double) allocatedBytes / repeats, (double) packets / repeats, cpuNanos / 1e3 / repeats);
    }

    private static NodeId id(int number) {
        return new NodeId(Address.v4(0x0a000000 + number, 7946), 1);
    }

    private void addPeer(Message message) {
        NodeId peer = id(FIRST_PEER + peers);
        receive(
                TransportKind.TCP,
                peer,
                message,
                new Rumor.Alive(peer, 1),
                metadata(peers++, 1).toRumor(peer));
    }

    /** The first instance has the version as a metadata value. */
    private MemberMetadata metadata(int peer, long version) {
        String host = id(FIRST_PEER + peer).address().host();
        List<Instance> all = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            String service = "service-" + peer / replicas + "-" + i;
            all.add(Instance.of(service, "id-" + peer, host, 8000 + i)
                    .withMetadata(Map.of("value", i == 0 ? "" + version : "")));
        }
        return new MemberMetadata(
                version, WireVersions.CURRENT, new RecordEncoder(new TreeMap<>()).encode(all, List.of()));
    }

    private void run(Duration time) {
        long end = now + time.toNanos();
        deliver();
        while (swim.nextDeadlineNanos() <= end) {
            now = swim.nextDeadlineNanos();
            handle(() -> swim.advance(now));
            deliver();
        }
        now = end;
    }

    private void deliver() {
        for (Sent it = sent.poll(); it != null; it = sent.poll()) {
            Packet packet = reader.read(it.transport, self.address(), it.bytes);
            if (packet.message() instanceof Message.Ping ping) {
                receive(it.transport, new NodeId(it.to, 1), new Message.Ack(ping.sequence(), swim.viewHash(), 1));
            }
        }
    }

    private void receive(TransportKind transport, NodeId from, Message message, Rumor... rumors) {
        writer.begin(from, self.generation(), message);
        Stream.of(rumors).map(RumorCodec::encode).forEach(writer::add);
        receive(transport, from, writer.finish());
    }

    private void receive(TransportKind transport, NodeId from, ByteBuffer bytes) {
        handle(() -> swim.receive(now, transport, from.address(), bytes));
    }

    /** Does what one iteration of the event loop does. */
    private void handle(Runnable input) {
        cpuNanos -= THREADS.getCurrentThreadCpuTime();
        allocatedBytes -= THREADS.getCurrentThreadAllocatedBytes();
        input.run();
        if (now >= wakeUpNanos) {
            wakeUpNanos = Long.MAX_VALUE;
            state.requestRun();
        }
        state.run(now);
        problems.update(now);
        allocatedBytes += THREADS.getCurrentThreadAllocatedBytes();
        cpuNanos += THREADS.getCurrentThreadCpuTime();
    }

    private void send(TransportKind transport, Address to, ByteBuffer packet) {
        packets++;
        sent.add(new Sent(
                transport,
                to,
                ByteBuffer.allocate(packet.remaining()).put(packet).flip()));
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        send(TransportKind.UDP, to, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        send(TransportKind.TCP, to, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        send(TransportKind.TCP, to, packet);
    }

    @Override
    public void closeLifeline(Address to) {}

    @Override
    public List<Member> protocolMembers() {
        return decoder.members();
    }

    @Override
    public void start(PortCheckScheduler.Check check) {
        checks.add(check);
    }

    @Override
    public void wakeUpIn(long nanos) {
        wakeUpNanos = now + nanos;
    }

    @Override
    public void published(CatalogSnapshot before, CatalogSnapshot after) {
        history.catalogChanged(before, after);
    }
}
