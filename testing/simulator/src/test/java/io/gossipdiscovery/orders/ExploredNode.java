package io.gossipdiscovery.orders;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.sim.history.Views;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One of the three nodes. Checks each change of what it knows. Equal inputs lead to equal states,
 * so a hash of all inputs stands for the state.
 */
final class ExploredNode implements Outbox, MemberListener {
    private final ThreeNodes nodes;
    private final int index;
    private final Map<Address, Member> known = new HashMap<>();

    /** The highest incarnation that each generation of this node had. */
    private final Map<Long, Long> incarnations = new HashMap<>();

    /** The generations of this node that left. */
    private final Set<Long> left = new HashSet<>();

    private @Nullable Swim swim;
    private RecordEncoder encoder;
    private MemberDecoder decoder;
    private boolean isLeaving;
    private boolean isLeaveCompleted;
    private long inputHash;

    ExploredNode(ThreeNodes nodes, int index) {
        this.nodes = nodes;
        this.index = index;
    }

    static Address address(int index) {
        return Address.v4(0x0a000001 + index, 7946);
    }

    /** Whether a process runs. */
    boolean isRunning() {
        return swim != null;
    }

    /** Whether the others must see this node as ALIVE. */
    boolean isMember() {
        return swim != null && !isLeaving;
    }

    Swim swim() {
        return swim;
    }

    List<Member> members() {
        return decoder.members();
    }

    Member self() {
        return members().get(0);
    }

    /** Returns what this node knows about another one, or null. */
    @Nullable
    Member known(int other) {
        return known.get(address(other));
    }

    void start(NodeConfig config, long generation, List<Instance> instances) {
        known.clear();
        isLeaving = false;
        isLeaveCompleted = false;
        addInput(generation);
        NodeId id = new NodeId(address(index), generation);
        RandomGenerator random = new SplittableRandom(31 * generation + index);
        encoder = new RecordEncoder(config.labels());
        decoder = new MemberDecoder(id.address(), event -> event.accept(this));
        swim = new Swim(id, config, WireVersions.CURRENT, RecordCodec.HINTS, random, this, decoder);
        swim.start(nodes.now(), encoder.first());
        swim.setSeeds(nodes.now(), List.of(address(0)));
        swim.setRecords(nodes.now(), encoder.encode(instances, List.of()));
    }

    void leave() {
        addInput(-1);
        isLeaving = true;
        left.add(swim.self().generation());
        swim.leave(nodes.now(), 0);
        stopIfLeft();
    }

    void setInstances(List<Instance> instances) {
        addInput(-2);
        swim.setRecords(nodes.now(), encoder.encode(instances, List.of()));
    }

    void checkNow(int other) {
        addInput(-3 - other);
        swim.checkNow(nodes.now(), address(other));
    }

    void kill() {
        addInput(-9);
        swim = null;
    }

    void receive(PendingPacket packet) {
        if (swim != null) {
            addInput(packet.hash ^ nodes.now());
            swim.receive(nodes.now(), packet.transport, address(packet.from), packet.content());
            stopIfLeft();
        }
    }

    void tcpAccepted(int by) {
        if (swim != null) {
            addInput(-20 - by ^ nodes.now());
            swim.tcpChanged(nodes.now(), address(by), TcpOutcome.ACCEPTED);
        }
    }

    void advance() {
        swim.advance(nodes.now());
        stopIfLeft();
    }

    private void stopIfLeft() {
        if (isLeaveCompleted) {
            swim = null;
        }
    }

    /** Hash of everything that this node was told, and when. Nodes with equal hashes are equal. */
    long stateHash() {
        return swim == null ? 0 : inputHash;
    }

    private void addInput(long input) {
        inputHash = WireFormat.mix(inputHash ^ input) + 1;
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        nodes.send(index, to, TransportKind.UDP, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        nodes.send(index, to, TransportKind.TCP, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        throw new AssertionError("lifelines are turned off");
    }

    @Override
    public void closeLifeline(Address to) {}

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        if (after == null) {
            known.remove(before.id().address());
            return;
        }
        long generation = after.id().generation();
        if (after.id().address().equals(address(index))) {
            incarnations.merge(generation, after.incarnation(), Math::max);
            require(after.status() == MemberStatus.ALIVE || isLeaving, "is not ALIVE:", after);
        }
        Member last = known.put(after.id().address(), after);
        require(Views.rank(last) <= Views.rank(after), "goes back to", after);
        boolean isSame = last != null && last.id().equals(after.id());
        require(!isSame || version(last) <= version(after), "loses metadata of", after);
        ExploredNode member = nodes.node(after.id().address());
        require(
                after.incarnation() <= member.incarnations.getOrDefault(generation, -1L),
                "knows an incarnation that does not exist:",
                after);
        require(
                after.status() != MemberStatus.LEFT || member.left.contains(generation),
                "sees that a node left, which stays:",
                after);
    }

    private void require(boolean isCorrect, String text, Member member) {
        if (!isCorrect) {
            throw new AssertionError("node " + index + " " + text + " " + member);
        }
    }

    private static long version(Member member) {
        return member.metadata().map(NodeMetadata::version).orElse(0L);
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        incarnations.merge(after.generation(), 1L, Math::max);
    }

    @Override
    public void leaveCompleted() {
        isLeaveCompleted = true;
    }
}
