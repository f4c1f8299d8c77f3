package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Publishes this node's own status and metadata. Refutes wrong rumors about this node. */
public final class LocalMember {
    /** Maximum number of metadata changes sent per second, on average. */
    static final double CHANGES_PER_SECOND = 2.5;

    private static final long CHANGE_NANOS = (long) (1e9 / CHANGES_PER_SECOND);

    /** Number of metadata changes that may be sent without a pause, for example at startup. */
    static final int CHANGE_BURST = 4;

    /**
     * Burst size of the rate limit for urgent metadata changes. A change is urgent if other
     * applications must stop calling an instance.
     */
    static final int URGENT_CHANGE_BURST = 32;

    /**
     * When this node needs a new id, it raises {@link NodeId#generation} by a random step below
     * this bound. Randomness keeps two processes from choosing the same id.
     */
    private static final int MAX_GENERATION_STEP = 1 << 16;

    private final SwimContext context;
    private final MemberList members;
    private final TrackedMember self;
    private final TokenBucket changeLimit;
    private final OwnAddressMonitor reachability;
    private long sentNanos = Timers.NEVER;
    private long generationChangedNanos = Timers.NEVER;

    /** The metadata whose publication the rate limit is delaying, or null if none. */
    private @Nullable NodeMetadata pending;

    private final Timer pendingTimer = new Timer();

    /**
     * The rumor of this node's failure that it has yet to refute, or null if there is none. After
     * losing contact, the node delays the refutation until it has synchronized its member list.
     */
    private Rumor.@Nullable StatusRumor unrefuted;

    /** The incarnation in which this node was last declared dead, or -1. */
    private long deadIncarnation = -1;

    public LocalMember(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
        this.self = members.self();
        this.reachability = new OwnAddressMonitor(context);
        this.changeLimit =
                new TokenBucket(
                        context.timers(), CHANGES_PER_SECOND, CHANGE_BURST, URGENT_CHANGE_BURST);
    }

    /** Adds this node to its own list and gossips its metadata. */
    public void start() {
        NodeMetadata metadata = NodeMetadata.first(context.config().labels());
        self.setMetadata(metadata, encode(metadata));
        members.add(self, self.statusRumor(context.now()), true);
        gossipMetadata();
    }

    public OwnAddressMonitor reachability() {
        return reachability;
    }

    public boolean isLeaving() {
        return self.status == MemberStatus.LEFT;
    }

    /**
     * Replaces the service instances and links of this node. Changes are rate-limited: if they come
     * too fast, sending is delayed and only the latest one is sent.
     *
     * @param held the instances that this node announces for other processes, sorted by {@link
     *     HeldInstance#ORDER}. The caller must enforce their size limits
     * @throws IllegalArgumentException if the node's own instances are too many or too large
     */
    public void setInstances(
            List<Instance> instances, List<HeldInstance> held, List<SiteLink> links) {
        change(instances, held, links, latest().problems());
    }

    /**
     * Publishes a problem in this node's metadata, replacing any earlier problem of the same kind.
     *
     * @param detail a description of the problem, or empty to remove it
     */
    public void setProblem(ProblemKind kind, Optional<String> detail) {
        NodeMetadata latest = latest();
        List<NodeProblem> problems = new ArrayList<>(latest.problems());
        problems.removeIf(it -> it.kind() == kind);
        detail.ifPresent(it -> problems.add(new NodeProblem(kind, it)));
        problems.sort(Comparator.comparing(NodeProblem::kind));
        if (!problems.equals(latest.problems())) {
            change(latest.instances(), latest.held(), latest.links(), problems);
        }
    }

    /** Returns this node's metadata, including a change that the rate limit is delaying. */
    private NodeMetadata latest() {
        return pending == null ? metadata() : pending;
    }

    private void change(
            List<Instance> instances,
            List<HeldInstance> held,
            List<SiteLink> links,
            List<NodeProblem> problems) {
        if (isLeaving()) {
            return;
        }
        boolean hasSameRecords = metadata().held().equals(held) && metadata().links().equals(links);
        if (metadata().instances().equals(instances)
                && hasSameRecords
                && metadata().problems().equals(problems)) {
            pending = null;
            return;
        }
        // Encode only to validate the size. This throws if the labels, instances and links are too
        // large.
        encode(new NodeMetadata(1, metadata().labels(), instances, List.of(), links));
        boolean isUrgent =
                mustStopCalls(metadata().instances(), instances)
                        || mustStopCalls(listed(metadata().held()), listed(held))
                        || hasNewWithdrawal(held);
        int allowedDebt = isUrgent ? URGENT_CHANGE_BURST - CHANGE_BURST : 0;
        long waitNanos = changeLimit.waitNanos(1 - allowedDebt);
        if (!hasSameRecords) {
            // Cap the delay if the change affects site links or instances that this node announces
            // for other processes. All those processes share this node's rate limit. Without the
            // cap, one process that changes constantly could exhaust the limit and hold up the
            // updates of the others.
            waitNanos = Math.min(waitNanos, Math.max(0, sentNanos + CHANGE_NANOS - context.now()));
        }
        pending = new NodeMetadata(1, metadata().labels(), instances, held, links, problems);
        pendingTimer.cancel();
        if (waitNanos == 0) {
            sendPendingInstances();
        } else {
            context.listeners().notify(l -> l.metadataThrottled());
            context.timers().set(pendingTimer, waitNanos, this::sendPendingInstances);
        }
    }

    /**
     * Returns the version of this node's metadata. If the rate limit is delaying a change, returns
     * the version that this change will get.
     */
    public long latestVersion() {
        return self.metadataVersion() + (pending == null ? 0 : 1);
    }

    /** Sets this node's status to LEFT and gossips it. */
    public void leave() {
        if (!isLeaving()) {
            Rumor.Left left = new Rumor.Left(self.id, self.incarnation, 0);
            members.update(
                    self,
                    left,
                    true,
                    () -> {
                        self.status = MemberStatus.LEFT;
                        self.diedOrLeftNanos = context.now();
                    });
        }
    }

    /**
     * Refutes a rumor that this node is SUSPECT, DEAD or LEFT. If this node has been {@linkplain
     * RejoinHandler out of contact} with the cluster, it first synchronizes its member list with a
     * peer.
     *
     * <p>If peers seem unable to reach this node's advertised address, the rumor is left unrefuted,
     * because a node that nobody can call should not be listed as alive.
     */
    public void merge(Rumor.StatusRumor rumor) {
        if (rumor.about().generation() > self.id.generation()) {
            takeGenerationAbove(rumor.about().generation());
            return;
        }
        if (isLeaving() || !rumor.about().equals(self.id)) {
            return;
        }
        boolean mustRefute =
                rumor.compareTo(self.id.generation(), self.incarnation, self.status) > 0;
        Rumor.StatusRumor waiting = unrefuted;
        if (mustRefute && waiting == null && !reachability.mayRefute()) {
            return;
        }
        // Peers send no application events to a node that they consider dead. So tell the
        // application that it may have missed events, even if this node has already refuted the
        // rumor of its death.
        if (rumor instanceof Rumor.Dead
                && (mustRefute ? waiting == null : rumor.incarnation() > deadIncarnation)) {
            members.rejoinHandler().ended();
            deadIncarnation = rumor.incarnation();
        }
        if (mustRefute && (waiting == null || rumor.incarnation() > waiting.incarnation())) {
            unrefuted = rumor;
            members.rejoinHandler().refuteWhenCaughtUp(() -> refute(rumor));
        }
    }

    /**
     * Returns whether the rumor claims that this node is suspect or gone, although this node has
     * since announced that it is alive. Always false while this node is leaving.
     */
    public boolean hasRefuted(Rumor.StatusRumor rumor) {
        return rumor.about().equals(self.id)
                && !isLeaving()
                && rumor.status() != MemberStatus.ALIVE
                && rumor.compareTo(self.id.generation(), self.incarnation, self.status) < 0;
    }

    /**
     * Handles a copy of this node's own metadata that a peer has sent. A copy with a higher
     * version, or with the current version but different content, must be forged. This node then
     * overrides it by publishing a still higher version.
     */
    public void merge(Rumor.Metadata rumor) {
        if (rumor.version() > self.metadataVersion()
                || rumor.version() == self.metadataVersion() && !self.hasContent(rumor)) {
            replaceForged(rumor.about(), rumor.version());
        }
    }

    /**
     * Handles a rumor that carries only the version number of this node's metadata. A number above
     * the node's current version must be forged. The node then overrides it by publishing a still
     * higher version.
     */
    public void merge(Rumor.MetadataVersion rumor) {
        if (rumor.version() > self.metadataVersion() && rumor.version() <= WireFormat.MAX_COUNTER) {
            replaceForged(rumor.about(), rumor.version());
        }
    }

    private void replaceForged(NodeId owner, long version) {
        if (isLeaving() || !owner.equals(self.id)) {
            return;
        }
        // The version is far from overflowing.
        if (version < WireFormat.MAX_COUNTER / 2) {
            write(withVersion(metadata(), version + 1));
        } else {
            startGeneration(self.id.generation());
        }
    }

    /**
     * Gives this node a new id if an earlier process at its address had a higher {@link
     * NodeId#generation}. The generation is derived from the start time, so this can happen after
     * the clock was set back. Peers would otherwise consider this node outdated and ignore it.
     */
    public void takeGenerationAbove(long generation) {
        if (generation > self.id.generation()) {
            startGeneration(generation);
        }
    }

    private void refute(Rumor.StatusRumor rumor) {
        unrefuted = null;
        if (isLeaving() || !rumor.about().equals(self.id)) {
            // Since the rumor arrived, this node has left or taken a new id.
            return;
        }
        if (rumor.incarnation() >= WireFormat.MAX_COUNTER) {
            startGeneration(self.id.generation());
            return;
        }
        long incarnation = rumor.incarnation() + 1;
        context.listeners().notify(l -> l.suspicionRefuted(rumor, incarnation));
        Rumor.Alive alive = new Rumor.Alive(self.id, incarnation);
        members.update(self, alive, true, () -> self.incarnation = incarnation);
    }

    /**
     * Returns whether a node can still choose a higher {@link NodeId#generation} than the given
     * one. This is false for values close to {@link NodeId#MAX_GENERATION}, which occur only in
     * forged ids.
     */
    static boolean canBeExceeded(long generation) {
        return generation <= NodeId.MAX_GENERATION - MAX_GENERATION_STEP;
    }

    /**
     * Gives this node a new id, so that other nodes treat it as a restarted process. Does nothing
     * if the id has already changed within the last probe interval.
     *
     * @param above the new {@link NodeId#generation} will be higher than this number
     */
    private void startGeneration(long above) {
        long pauseNanos = context.now() - generationChangedNanos;
        if (isLeaving() || pauseNanos < context.config().probe().interval().toNanos()) {
            return;
        }
        if (!canBeExceeded(above)) {
            context.reject(self.address(), DropReason.COUNTER_TOO_HIGH);
            return;
        }
        generationChangedNanos = context.now();
        NodeId before = self.id;
        long step = 1 + context.random().nextInt(MAX_GENERATION_STEP - 1);
        NodeId after = new NodeId(before.address(), above + step);
        NodeMetadata metadata = withVersion(metadata(), 1);
        members.update(
                self,
                new Rumor.Alive(after, 1),
                true,
                () -> {
                    self.id = after;
                    self.incarnation = 1;
                    deadIncarnation = -1;
                    self.setMetadata(metadata, encode(metadata));
                });
        context.listeners().notify(l -> l.generationChanged(before, after));
        gossipMetadata();
    }

    private void sendPendingInstances() {
        if (pending != null && !isLeaving()) {
            NodeMetadata next = withVersion(pending, self.metadataVersion() + 1);
            pending = null;
            changeLimit.spend(1);
            sentNanos = context.now();
            write(next);
        }
    }

    private static NodeMetadata withVersion(NodeMetadata metadata, long version) {
        return new NodeMetadata(
                version,
                metadata.labels(),
                metadata.instances(),
                metadata.held(),
                metadata.links(),
                metadata.problems());
    }

    private boolean hasNewWithdrawal(List<HeldInstance> held) {
        Set<HeldInstance> sent =
                Set.copyOf(metadata().held().stream().filter(HeldInstance::isWithdrawn).toList());
        return held.stream().anyMatch(it -> it.isWithdrawn() && !sent.contains(it));
    }

    private static List<Instance> listed(List<HeldInstance> held) {
        return held.stream().filter(it -> !it.isWithdrawn()).map(HeldInstance::instance).toList();
    }

    private void write(NodeMetadata next) {
        byte[] encoded = encode(next);
        members.update(
                self,
                new Rumor.Metadata(self.id, next.version(), encoded),
                true,
                () -> self.setMetadata(next, encoded));
    }

    private byte[] encode(NodeMetadata metadata) {
        return MetadataCodec.encode(metadata, context.wireVersions());
    }

    private void gossipMetadata() {
        members.update(self, self.metadataRumor(), true, () -> {});
    }

    private NodeMetadata metadata() {
        return Objects.requireNonNull(self.metadata(), "the node has not started");
    }

    /**
     * Returns whether other nodes must stop calling an instance, because it was UP and is now
     * removed or has another status. Such a change is urgent, so a more generous rate limit applies
     * to it.
     */
    private static boolean mustStopCalls(List<Instance> before, List<Instance> after) {
        Map<Instance.Key, InstanceStatus> next = new HashMap<>();
        after.forEach(instance -> next.put(instance.key(), instance.status()));
        return before.stream()
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .anyMatch(instance -> next.get(instance.key()) != InstanceStatus.UP);
    }
}
