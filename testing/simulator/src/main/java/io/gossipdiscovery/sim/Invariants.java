package io.gossipdiscovery.sim;

import static io.gossipdiscovery.internal.config.Setting.FORGET_AFTER;
import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PACKET_BYTES;

import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.sim.history.Generation;
import io.gossipdiscovery.sim.history.Views;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimFailure;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What must always hold, whatever the network does. A violation ends the simulation. Most checks
 * look at one change only; {@link #checkMembers} looks at everything at the end of {@link
 * SimCluster#runFor} and {@link SimCluster#runUntil}.
 *
 * <ol>
 *   <li>What a node knows about a member never goes back to a lower generation, incarnation or
 *       status.
 *   <li>Generations, incarnations and metadata that nodes know of did exist.
 *   <li>A member that left does not come back, unless it refuted that.
 *   <li>A node that is not leaving sees itself as ALIVE.
 *   <li>Nodes of different clusters do not know each other.
 *   <li>No packet is larger than its transport allows.
 *   <li>Local health stays within its limits.
 *   <li>A node declares a member dead only if its own probe failed, if two nodes were refused (one
 *       in a cluster of two), or if another generation answered.
 *   <li>{@code awaitVisible} never counts more nodes than have the metadata.
 *   <li>A node reports the reason before it sees a member as SUSPECT or DEAD.
 *   <li>A node does not lose the metadata of a member that is alive. Live members are forgotten
 *       only by a node that joins again after a long pause.
 *   <li>A node has no more lifelines than configured.
 *   <li>The list of members is what the listener was told.
 *   <li>A node does not learn of a member that ended so long ago that others have forgotten it.
 * </ol>
 */
final class Invariants {
    private final SimWorld world;

    Invariants(SimWorld world) {
        this.world = world;
    }

    void checkPacket(SimNode sender, TransportKind transport, int bytes) {
        int limit = transport == TransportKind.UDP
                ? sender.config().get(PACKET_BYTES)
                : WireFormat.MAX_TCP_BYTES + PacketCipher.ADDED_BYTES;
        if (bytes > limit) {
            throw violation(sender, "sends %d bytes by %s, over %d", bytes, transport, limit);
        }
    }

    void checkLifelines(SimNode node) {
        int count = world.network().lifelines().countFrom(node.index());
        if (count > node.config().get(LIFELINES)) {
            throw violation(node, "has %d lifelines", count);
        }
    }

    void checkLocalHealth(SimNode node, int score) {
        if (score < 0 || score >= node.config().get(HEALTH_CEILING)) {
            throw violation(node, "has a local health of %d", score);
        }
    }

    void checkVisibility(SimNode node, Visibility visibility, int holders) {
        if (visibility.seen() > holders) {
            throw violation(node, "reports %s, but only %d nodes have its metadata", visibility, holders);
        }
    }

    void checkNewId(SimNode node, NodeId before, NodeId after) {
        if (!after.address().equals(before.address()) || after.generation() <= before.generation()) {
            throw violation(node, "changes its id from %s to %s", before, after);
        }
    }

    /** Checks that a node reported why a member became SUSPECT or DEAD. */
    void checkReason(SimNode node, @Nullable Member before, @Nullable Member after, Set<NodeOutput.Reason> reported) {
        if (after == null
                || after.status() != MemberStatus.SUSPECT && after.status() != MemberStatus.DEAD
                || Views.rank(before) == Views.rank(after)) {
            return;
        }
        var reason = new NodeOutput.Reason(after.id(), after.incarnation(), after.status());
        if (!reported.contains(reason)) {
            throw violation(node, "reported no reason for %s", after);
        }
    }

    /** Checks the decision of a node that a member is dead. */
    void checkDecision(SimNode node, Rumor.Dead dead, boolean hasProbeFailed) {
        int nodes =
                (int) node.members().stream().filter(m -> m.status().isLive()).count();
        NodeId second = dead.secondReporter();
        boolean isProven = dead.evidence() == FailureEvidence.CONNECTION_REFUSED
                && (nodes <= 2 || second != null && !second.equals(dead.reporter()));
        boolean isReplaced = !memberOf(node, dead.about()).id().equals(dead.about());
        if (!hasProbeFailed && !isProven && !isReplaced) {
            throw violation(node, "declares a member dead without proof: %s", dead);
        }
    }

    /** Checks that only members that ended are forgotten. */
    void checkForgotten(SimNode node, @Nullable Member before, @Nullable Member after, boolean isRejoining) {
        if (after == null && !isRejoining && (before == null || before.status().isLive())) {
            throw violation(node, "forgets %s, which has not ended", before);
        }
    }

    /** Checks a change of what a node knows. Returns the member that changed. */
    SimNode checkChange(SimNode node, @Nullable Member before, @Nullable Member after) {
        Member either = after != null ? after : before;
        if (either == null) {
            throw violation(node, "reports a change from null to null");
        }
        SimNode member = memberOf(node, either.id());
        long known = world.views().rank(node.index(), member.index());
        if (known != Views.rank(before)) {
            throw violation(
                    node,
                    "saw node %d as %s, but now reports that it was %s",
                    member.index(),
                    Views.text(known),
                    Views.text(Views.rank(before)));
        }
        if (after != null) {
            checkExists(node, member, after);
            checkProgress(node, before, after);
            checkLeft(node, member, before, after);
            checkMetadata(node, member, before, after);
        }
        return member;
    }

    private void checkExists(SimNode node, SimNode member, Member after) {
        if (!node.config().cluster().equals(member.config().cluster())) {
            throw violation(node, "knows node %d of another cluster", member.index());
        }
        if (after.incarnation() > generation(node, member, after.id()).incarnation()) {
            throw violation(node, "knows an incarnation that does not exist: %s", after);
        }
    }

    private void checkProgress(SimNode node, @Nullable Member before, Member after) {
        if (Views.rank(after) < Views.rank(before)) {
            throw violation(node, "goes back from %s to %s", before, after);
        }
        if (before != null
                && before.id().equals(after.id())
                && before.status() == MemberStatus.ALIVE
                && after.status() == MemberStatus.ALIVE
                && before.metadata().isPresent()
                && after.metadata().isEmpty()) {
            throw violation(node, "loses the metadata of %s", before);
        }
    }

    private void checkLeft(SimNode node, SimNode member, @Nullable Member before, Member after) {
        Generation truth = generation(node, member, after.id());
        if (node == member && after.status() != MemberStatus.ALIVE && !truth.isLeaving()) {
            throw violation(node, "sees itself as %s", after.status());
        }
        if (after.status() == MemberStatus.LEFT && !truth.isLeaving() && !truth.hasEnded()) {
            throw violation(node, "sees that a member left, which stays: %s", after);
        }
        if (before != null
                && before.id().equals(after.id())
                && before.status() == MemberStatus.LEFT
                && after.status() != MemberStatus.LEFT
                && truth.refutedIncarnation() <= before.incarnation()) {
            throw violation(node, "lets a member return that left: %s", after);
        }
        long rememberedNanos = node.config().nanos(FORGET_AFTER);
        if (before == null
                && after.status().isLive()
                && truth.hasEnded()
                && world.nowNanos() - truth.endNanos() >= rememberedNanos) {
            throw violation(node, "learns of a member that ended long ago: %s", after);
        }
    }

    private void checkMetadata(SimNode node, SimNode member, @Nullable Member before, Member after) {
        boolean isSame = before != null && before.metadata().equals(after.metadata());
        if (after.metadata().isEmpty() || isSame) {
            return;
        }
        NodeMetadata metadata = after.metadata().get();
        if (!metadata.equals(generation(node, member, after.id()).metadata(metadata.version()))) {
            throw violation(node, "has metadata that the member never sent: %s", after);
        }
        if (before != null && before.id().equals(after.id()) && metadata.version() < Views.metadataVersion(before)) {
            throw violation(node, "goes back to older metadata: %s", after);
        }
    }

    /** Checks that a node lists exactly what it told its listener, and itself first. */
    void checkMembers(SimNode node) {
        List<Member> members = node.members();
        if (members.isEmpty() || !members.get(0).id().equals(node.id())) {
            throw violation(node, "does not list itself first: %s", members);
        }
        int reported = world.views().count(node.index());
        if (reported != members.size()) {
            throw violation(node, "lists %d members, but reported %d", members.size(), reported);
        }
        for (Member member : members) {
            int index = memberOf(node, member.id()).index();
            if (world.views().rank(node.index(), index) != Views.rank(member)
                    || node.metadataVersion(index) != Views.metadataVersion(member)) {
                throw violation(node, "lists %s, but reported something else", member);
            }
        }
        checkLocalHealth(node, node.localHealth());
    }

    private SimNode memberOf(SimNode node, NodeId id) {
        int index = SimAddresses.node(id.address(), world.nodes().size());
        if (index == SimAddresses.UNKNOWN) {
            throw violation(node, "knows %s, which does not exist", id);
        }
        return world.node(index);
    }

    private Generation generation(SimNode node, SimNode member, NodeId id) {
        Generation generation = world.generations().find(member.index(), id);
        if (generation == null) {
            throw violation(node, "knows %s, which never ran", id);
        }
        return generation;
    }

    private SimFailure violation(SimNode node, String text, @Nullable Object... values) {
        return world.failure("node " + node.index() + " " + String.format(text, values), null);
    }
}
