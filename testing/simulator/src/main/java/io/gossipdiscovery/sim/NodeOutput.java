package io.gossipdiscovery.sim;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.sim.history.ProcessEvents;
import io.gossipdiscovery.sim.history.ProcessQueries;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Takes the packets and events of one process, checks them, and passes them on. */
final class NodeOutput implements Outbox, MemberListener {
    private final SimWorld world;
    private final SimNode node;
    private final VisibilityWaits waits;
    private final ProcessEvents events;
    private final ProcessQueries queries = new ProcessQueries();
    private final Set<Reason> reasons = new HashSet<>();
    private final Set<NodeId> failedProbes = new HashSet<>();
    private final SimCatalog catalog;
    private final List<MemberListener> listeners = new ArrayList<>();
    private long rejections;
    private boolean isRejoining;
    private boolean hasLeft;

    NodeOutput(SimWorld world, SimNode node) {
        this.world = world;
        this.node = node;
        this.catalog = new SimCatalog(world, node, this);
        listeners.add(catalog.driver);
        this.waits = new VisibilityWaits(world, node);
        this.events = world.events().start(node.generation().id(), world.nowNanos());
    }

    VisibilityWaits waits() {
        return waits;
    }

    ProcessEvents events() {
        return events;
    }

    ProcessQueries queries() {
        return queries;
    }

    Catalog catalog() {
        return catalog.latest();
    }

    void listen(MemberListener listener) {
        listeners.add(listener);
    }

    void iterationEnded() {
        catalog.iterationEnded();
    }

    boolean isRejoining() {
        return isRejoining;
    }

    long rejections() {
        return rejections;
    }

    boolean hasLeft() {
        return hasLeft;
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        send(TransportKind.UDP, to, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        send(TransportKind.TCP, to, packet);
    }

    private void send(TransportKind transport, Address to, ByteBuffer packet) {
        world.invariants().checkPacket(node, transport, packet.remaining());
        if (node.cpu().isLimited()) {
            // The protocol reuses its buffer.
            ByteBuffer copy = ByteBuffer.allocate(packet.remaining())
                    .put(packet.duplicate())
                    .flip();
            node.cpu().output(() -> world.network().send(transport, node.index(), to, copy));
        } else {
            world.network().send(transport, node.index(), to, packet);
        }
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        send(TransportKind.TCP, to, packet);
        world.network().lifelines().open(node.index(), to);
        world.invariants().checkLifelines(node);
    }

    @Override
    public void closeLifeline(Address to) {
        world.network().lifelines().close(node.index(), to);
    }

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        world.invariants().checkForgotten(node, before, after, isRejoining);
        world.invariants().checkReason(node, before, after, reasons);
        world.memberChanged(node, before, after);
        node.cpu().countStep();
        listeners.forEach(it -> it.memberChanged(before, after));
        if (after != null && after.status() == MemberStatus.LEFT && after.id().equals(node.id())) {
            node.members().stream()
                    .filter(member -> member.status().isLive())
                    .forEach(member -> world.events().leavesWhileListing(events, member.id()));
            if (!isCutOff()) {
                deadMembers().forEach(id -> world.events().leavesWithout(events, id));
            }
        }
    }

    /**
     * Returns whether this node is out of touch with all other processes, or with more than half of
     * the cluster. Those processes have no reason to believe that they have missed anything.
     */
    private boolean isCutOff() {
        List<SimNode> others =
                world.nodes().stream().filter(it -> it != node && it.isAlive()).toList();
        List<NodeId> dead = deadMembers();
        long outOfTouch = others.stream()
                .filter(it -> dead.contains(it.id()) || !world.network().isOpen(node.index(), it.index()))
                .count();
        return outOfTouch == others.size() || 2 * outOfTouch > others.size() + 1;
    }

    private List<NodeId> deadMembers() {
        return node.members().stream()
                .filter(member -> member.status() == MemberStatus.DEAD)
                .map(Member::id)
                .toList();
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        world.generationChanged(node, before, after);
        listeners.forEach(it -> it.generationChanged(before, after));
    }

    @Override
    public void isolationChanged(boolean isIsolated) {
        listeners.forEach(it -> it.isolationChanged(isIsolated));
    }

    @Override
    public void viewsCompared(NodeId peer, boolean areEqual) {
        listeners.forEach(it -> it.viewsCompared(peer, areEqual));
    }

    @Override
    public void probeEnded(ProbeResult report) {
        listeners.forEach(it -> it.probeEnded(report));
        if (!report.isAnswered()) {
            failedProbes.add(report.target());
            note("probe failed", report.target());
        }
    }

    @Override
    public void memberSuspected(Rumor.Suspect suspicion, int reporters, long remainingNanos) {
        reasons.add(Reason.of(suspicion));
        listeners.forEach(it -> it.memberSuspected(suspicion, reporters, remainingNanos));
    }

    @Override
    public void memberDeclaredDead(Rumor.Dead dead, boolean isOurDecision) {
        reasons.add(Reason.of(dead));
        listeners.forEach(it -> it.memberDeclaredDead(dead, isOurDecision));
        if (isOurDecision) {
            note("declares dead", dead);
            world.invariants().checkDecision(node, dead, failedProbes.contains(dead.about()));
        }
    }

    @Override
    public void suspicionRefuted(Rumor.StatusRumor suspicion, long newIncarnation) {
        node.generation().refuted(newIncarnation);
        note("refutes", newIncarnation);
    }

    @Override
    public void localHealthChanged(int score) {
        world.invariants().checkLocalHealth(node, score);
        note("local health", score);
    }

    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
        listeners.forEach(it -> it.rejoinChanged(isRejoining));
        note("rejoining", isRejoining);
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        rejections++;
        note("rejects", reason);
    }

    @Override
    public void visibilityWaitEnded(long waitId, Visibility visibility) {
        note("visible", visibility);
        waits.ended(waitId, visibility);
    }

    @Override
    public void eventReceived(UserEvent event) {
        note("event", event.publisher() + " " + event.number());
        world.events().received(events, event, world.nowNanos());
    }

    @Override
    public void eventsLost(EventsLost lost) {
        note("events lost", lost);
        world.events().lost(events, lost, world.nowNanos());
    }

    @Override
    public void queryReceived(NodeId asker, Message.Query query) {
        long readyNanos = queries.receives(asker, query.sequence(), world.nowNanos());
        Message.QueryResponse answer = new Message.QueryResponse(query.sequence(), query.payload());
        world.loop().at(readyNanos, () -> {
            if (node.isRunning() && node.output() == this) {
                node.command("answer", (it, now) -> it.respond(now, asker, answer));
            }
        });
    }

    @Override
    public void queryEnded(long sequence, List<NodeId> missing) {
        queries.ended(missing.size());
    }

    @Override
    public void eventsUnconfirmed(List<NodeId> members) {
        note("events unconfirmed", members);
        world.events().unconfirmed(events, members);
    }

    @Override
    public void leaveCompleted() {
        hasLeft = true;
    }

    private void note(String what, Object detail) {
        world.trace().note(node.index(), what, detail);
    }

    /** A reported reason for seeing a member as SUSPECT or DEAD. */
    record Reason(NodeId about, long incarnation, MemberStatus status) {
        private static Reason of(Rumor.StatusRumor rumor) {
            return new Reason(rumor.about(), rumor.incarnation(), rumor.status());
        }
    }
}
