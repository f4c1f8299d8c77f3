package io.gossipdiscovery.sim;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.swim.runtime.TransportFault;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The gossip protocol of one simulated process. It passes every call on to {@link Swim}, with the
 * time on the node's own clock.
 */
public class SwimProtocol {
    /** Creates the protocol for one process. */
    @FunctionalInterface
    public interface Factory {
        SwimProtocol create(
                NodeId self, NodeConfig config, RandomGenerator random, Outbox outbox, MemberListener listener);
    }

    /** Maximum time that a leaving node waits for the confirmation of its events. */
    private static final long LEAVE_WAIT_NANOS = 2_750_000_000L;

    private final Swim swim;
    private final RecordEncoder encoder;
    private final MemberDecoder decoder;
    private final Map<ProblemKind, NodeProblem> problems = new TreeMap<>();

    /**
     * Whether the protocol has reported a change of a transport fault that is not announced yet.
     */
    private boolean isTransportFaultChanged;

    private List<Instance> instances = List.of();

    public SwimProtocol(
            NodeId self, NodeConfig config, RandomGenerator random, Outbox outbox, SwimListener... listeners) {
        this(self, config, WireVersions.CURRENT, random, outbox, listeners);
    }

    /** Creates a node of an invented release, which speaks these wire versions. */
    public SwimProtocol(
            NodeId self,
            NodeConfig config,
            WireVersions versions,
            RandomGenerator random,
            Outbox outbox,
            SwimListener... listeners) {
        List<SwimListener> all = new ArrayList<>(List.of(listeners));
        all.add(new TransportFaults());
        encoder = new RecordEncoder(config.labels());
        decoder = new MemberDecoder(self.address(), all::forEach);
        swim = new Swim(self, config, versions, RecordCodec.HINTS, random, outbox, decoder);
    }

    public void start(long nowNanos) {
        swim.start(nowNanos, encoder.first());
    }

    public void setSeeds(long nowNanos, List<Address> seeds) {
        swim.setSeeds(nowNanos, seeds);
    }

    public void setInstances(long nowNanos, List<Instance> instances) {
        swim.setRecords(nowNanos, records(instances));
        this.instances = instances;
    }

    private void storeProblem(ProblemKind kind, Optional<String> detail) {
        detail.ifPresentOrElse(it -> problems.put(kind, new NodeProblem(kind, it)), () -> problems.remove(kind));
    }

    /** Returns what this node announces. A test can add records of an invented kind. */
    protected List<MetadataRecord> records(List<Instance> instances) {
        return encoder.encode(instances, List.copyOf(problems.values()));
    }

    /** Announces a transport fault after the protocol has returned, because it is not reentrant. */
    private void announceTransportFault(long nowNanos) {
        if (isTransportFaultChanged) {
            isTransportFaultChanged = false;
            swim.setRecords(nowNanos, records(instances));
        }
    }

    public void leave(long nowNanos) {
        swim.leave(nowNanos, LEAVE_WAIT_NANOS);
    }

    public void receive(long nowNanos, TransportKind transport, Address from, ByteBuffer packet) {
        swim.receive(nowNanos, transport, from, packet);
        announceTransportFault(nowNanos);
    }

    public void tcpAccepted(long nowNanos, Address to) {
        swim.tcpChanged(nowNanos, to, TcpOutcome.ACCEPTED);
    }

    public void tcpRefused(long nowNanos, Address to) {
        swim.tcpChanged(nowNanos, to, TcpOutcome.REFUSED);
    }

    public void lifelineBroken(long nowNanos, Address to) {
        swim.tcpChanged(nowNanos, to, TcpOutcome.LIFELINE_BROKEN);
    }

    public Set<Address> probeOnDemand(long nowNanos, Set<Address> silent) {
        return swim.probeOnDemand(nowNanos, silent);
    }

    public PingReply replyOf(long nowNanos, Address member) {
        return swim.replyOf(nowNanos, member);
    }

    public void checkNow(long nowNanos, Address member) {
        swim.checkNow(nowNanos, member);
    }

    public void awaitVisible(long nowNanos, long waitId, double fraction, long timeoutNanos) {
        swim.awaitVisible(nowNanos, waitId, fraction, timeoutNanos);
    }

    public void publish(long nowNanos, String name, byte[] payload) {
        swim.publish(nowNanos, name, payload);
    }

    public void query(long nowNanos, Message.Query query, long timeoutNanos) {
        List<NodeId> live = members().stream()
                .filter(it -> it.status().isLive())
                .map(Member::id)
                .toList();
        swim.query(nowNanos, query, live, timeoutNanos);
    }

    public void respond(long nowNanos, NodeId asker, Message.QueryResponse response) {
        swim.respond(nowNanos, asker, response);
    }

    public void compareClocks(long nowNanos, long wallClockMillis) {
        swim.compareClocks(nowNanos, wallClockMillis);
    }

    public void advance(long nowNanos) {
        swim.advance(nowNanos);
        announceTransportFault(nowNanos);
    }

    public long nextDeadlineNanos() {
        return swim.nextDeadlineNanos();
    }

    public NodeId self() {
        return swim.self();
    }

    public List<Member> members() {
        return decoder.members();
    }

    public long viewHash() {
        return swim.viewHash();
    }

    public boolean expectsMembers() {
        return swim.expectsMembers();
    }

    public boolean hasViewOfPeer() {
        return swim.hasViewOfPeer();
    }

    public boolean isIsolated() {
        return swim.isIsolated();
    }

    public int localHealth() {
        return swim.localHealth();
    }

    private final class TransportFaults implements SwimListener {
        @Override
        public void transportFaultChanged(@Nullable TransportFault fault) {
            decoder.describe(fault, SwimProtocol.this::storeProblem);
            isTransportFaultChanged = true;
        }
    }
}
