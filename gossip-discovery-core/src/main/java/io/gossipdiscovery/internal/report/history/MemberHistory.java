package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.common.ListChange;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.history.Explanation.Agreement;
import io.gossipdiscovery.internal.report.history.Explanation.Kind;
import io.gossipdiscovery.internal.report.history.Explanation.Probe;
import io.gossipdiscovery.internal.report.history.Explanation.Report;
import io.gossipdiscovery.internal.report.history.Explanation.Status;
import io.gossipdiscovery.internal.report.history.Explanation.Step;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The status and recent history of one member. Guarded by the lock of {@link History}. */
final class MemberHistory {
    /** Maximum number of history entries per member. The oldest is dropped first. */
    static final int MAX_STEPS = 24;

    /**
     * Upper bound for the time since a member's death that is accepted from a peer. Larger values
     * are clamped to prevent overflow.
     */
    private static final long MAX_AGE_SECONDS = Duration.ofDays(7).toSeconds();

    private final History history;
    final List<Step> steps = new ArrayList<>(0); // grows by single steps, of which most members have few
    Status status = Status.NONE;
    Agreement agreement = Agreement.UNKNOWN;
    boolean isReachedIndirectly;

    private boolean wasProbeRefused;

    @Nullable
    Instant lastReply;

    @Nullable
    Member latest;

    /**
     * The current process as it was when it last had services. Lets log entries show a service name even
     * after the member has deregistered.
     */
    @Nullable
    Member named;

    /** The latest process at this address that has had services, which may be an earlier one. */
    private @Nullable Member registered;

    MemberHistory(History history) {
        this.history = history;
    }

    void changed(@Nullable Member before, Member after, Instant now) {
        Member same = before != null && before.id().equals(after.id()) ? before : null;
        latest = after;
        Status last = status;
        if (named == null
                || !named.id().equals(after.id())
                || after.firstInstance().isPresent()) {
            named = after;
        }
        status = nextStatus(same, after, now);
        if (same == null || !after.status().isLive()) {
            agreement = Agreement.UNKNOWN;
        }
        wasProbeRefused &= same != null && after.status() != MemberStatus.ALIVE;
        if (same != null) {
            statusChanged(same, after, last);
            instanceChanged(same, after);
        } else if (before != null) {
            steps.replaceAll(Step::ofEarlierProcess);
            lastReply = null;
            addStep(Kind.RESTARTED, "started, and replaced an earlier process");
        } else if (after.status() != MemberStatus.ALIVE) {
            addStep(Kind.FOUND, "was " + after.status() + " when this node found it");
        }
        if (after.firstInstance().isPresent()) {
            servicesKnown(registered, after);
            registered = after;
        }
    }

    /** Records a change of the member's status in its history and in the event log. */
    private void statusChanged(Member before, Member after, Status last) {
        boolean wasLive = before.status().isLive();
        if (before.status() != after.status() && after.status() == MemberStatus.ALIVE) {
            addStep(Kind.REFUTED, "refuted that it is " + before.status());
        }
        if (wasLive && after.status() == MemberStatus.LEFT) {
            addStep(Kind.LEFT, "left the cluster");
            addEvent(event(HistoryEntry.Kind.LEFT));
        } else if (wasLive && after.status() == MemberStatus.DEAD) {
            Instant diedAt = Objects.requireNonNullElse(last.deadAt(), history.now());
            String reason = steps.isEmpty() ? null : steps.get(steps.size() - 1).text();
            addEvent(new HistoryEntry(diedAt, HistoryEntry.Kind.DIED, named)
                    .withEvidence(last.evidence())
                    .withDetail(reason));
        } else if (wasLive && after.isUnresponsive() && !before.isUnresponsive()) {
            addEvent(event(HistoryEntry.Kind.SUSPECTED).withEvidence(last.evidence()));
        } else if (before.isUnresponsive() && after.status() == MemberStatus.ALIVE) {
            HistoryEntry event = event(HistoryEntry.Kind.RECOVERED).withStart(last.since());
            addEvent(event.withEvidence(last.evidence()));
        } else if (!wasLive && after.status().isLive()) {
            addEvent(event(HistoryEntry.Kind.RETURNED).withStart(last.since()));
        }
    }

    private void instanceChanged(Member before, Member after) {
        InstanceStatus last = before.firstInstance().map(Instance::status).orElse(null);
        InstanceStatus next = after.firstInstance().map(Instance::status).orElse(null);
        boolean isUpAgain = next == InstanceStatus.UP && isOutOfOrder(last);
        if (next != last && (isUpAgain || isOutOfOrder(next))) {
            addEvent(event(HistoryEntry.Kind.STATUS));
        }
    }

    private static boolean isOutOfOrder(@Nullable InstanceStatus status) {
        return status == InstanceStatus.DOWN || status == InstanceStatus.OUT_OF_SERVICE;
    }

    /** Records JOINED or RESTARTED when the services of a new process first become known. */
    private void servicesKnown(@Nullable Member known, Member after) {
        Instance former = known == null ? null : known.instances().get(0);
        if (!after.status().isLive() || (known != null && known.id().equals(after.id()))) {
            return;
        }
        if (former != null && isSameInstance(former, after.instances().get(0))) {
            addEvent(event(HistoryEntry.Kind.RESTARTED).withDetail(former.version()));
        } else if (after.id().generation() > history.self.generation()) {
            addEvent(event(HistoryEntry.Kind.JOINED));
        }
    }

    /** The gossip address proves nothing, because a node takes the first free port of its machine. */
    private static boolean isSameInstance(Instance former, Instance next) {
        return former.service().equals(next.service())
                && (former.id().equals(next.id())
                        || (former.host().equals(next.host()) && former.port() == next.port()));
    }

    /**
     * Returns the member's status record after a change. The record says when the member, and each
     * of its service instances, last changed status.
     *
     * @param before previous state of the member, or null if it is new or has restarted
     */
    private Status nextStatus(@Nullable Member before, Member after, Instant now) {
        // Determine since when the member has had its status. For a newly discovered member that
        // started after this node, use the current time. A member that started before this node may
        // have had its status for a long time, so leave the time unknown.
        boolean sawStart = after.id().generation() >= history.self.generation();
        Instant since = before != null || sawStart ? now : null;
        if (before != null && before.status() == after.status()) {
            since = status.since();
        } else if (after.status() == MemberStatus.DEAD) {
            since = status.deadAt();
        }
        boolean sawServices = sawStart || before != null && before.metadata().isPresent();
        Map<Instance.Key, Instant> instances = instances(before, after, sawServices ? now : null);
        return after.status() == MemberStatus.SUSPECT || after.status() == MemberStatus.DEAD
                ? new Status(since, status.evidence(), status.reporters(), status.deadAt(), instances)
                : new Status(since, null, 0, null, instances);
    }

    /**
     * Returns when each service instance of a changed member entered its current status.
     *
     * @param now time of the change, or null if it happened before this node joined
     */
    private Map<Instance.Key, Instant> instances(@Nullable Member before, Member after, @Nullable Instant now) {
        if (after.metadata().isEmpty() || now == null) {
            return Map.of();
        }
        var change = ListChange.between(before == null ? List.<Instance>of() : before.instances(), after.instances());
        Map<Instance.Key, InstanceStatus> former = new HashMap<>();
        change.before().forEach(it -> former.put(it.key(), it.status()));
        Map<Instance.Key, Instant> changed = new HashMap<>();
        for (Instance instance : change.after()) {
            if (former.remove(instance.key()) != instance.status()) {
                changed.put(instance.key(), now);
            }
        }
        Map<Instance.Key, Instant> known = before == null ? Map.of() : status.instances();
        if (changed.isEmpty() && former.isEmpty()) {
            return known;
        }
        known.forEach(changed::putIfAbsent);
        changed.keySet().removeAll(former.keySet());
        return Map.copyOf(changed);
    }

    boolean refuses() {
        return latest != null
                && latest.status() != MemberStatus.LEFT
                && (wasProbeRefused || status.evidence() == FailureEvidence.CONNECTION_REFUSED);
    }

    void probeEnded(ProbeResult report) {
        Kind last = steps.isEmpty() ? null : steps.get(steps.size() - 1).kind();
        wasProbeRefused = !report.isAnswered() && report.tcp() == ProbeResult.TcpAnswer.REFUSED;
        if (report.isAnswered()) {
            lastReply = history.now();
            isReachedIndirectly = report.replyPath() == ProbeResult.ReplyPath.HELPER;
            if (last != Kind.SUSPECTED && last != Kind.NO_REPLY) {
                return;
            }
        }
        Probe probe = new Probe(
                TimeUnit.NANOSECONDS.toMillis(report.durationNanos()),
                report.attempts(),
                report.replyPath(),
                names(report.helpers()),
                names(report.missingHelpers()),
                report.tcp());
        Kind kind = report.isAnswered() ? Kind.REPLY : Kind.NO_REPLY;
        addStep(kind, HistoryFormatter.of(probe), probe, null);
    }

    /**
     * Records a suspicion about the member. Called before its status changes.
     *
     * @param deadAt when the member will be declared dead, or null if the suspect is this node
     *     itself
     */
    void suspected(Rumor.Suspect suspicion, int reporters, @Nullable Instant deadAt) {
        FailureEvidence evidence = suspicion.evidence();
        FailureEvidence last = refuses() ? FailureEvidence.CONNECTION_REFUSED : status.evidence();
        FailureEvidence strongest = last == null || last.compareTo(evidence) < 0 ? evidence : last;
        status = new Status(status.since(), strongest, reporters, deadAt, status.instances());
        List<NodeId> by = List.of(suspicion.reporter());
        addReport(Kind.SUSPECTED, "suspected", by, new Report(names(by), evidence, reporters, deadAt));
    }

    /** Records that the member was declared dead. Called before its status changes. */
    void declaredDead(Rumor.Dead dead) {
        List<NodeId> by = new ArrayList<>(List.of(dead.reporter()));
        if (dead.secondReporter() != null) {
            by.add(dead.secondReporter());
        }
        Instant diedAt = history.now().minusSeconds(Math.min(dead.ageSeconds(), MAX_AGE_SECONDS));
        int reporters = Math.max(status.reporters(), by.size());
        // A rumor states a refusal only if it has shortened the suspicion, which takes witnesses. A sole survivor has
        // none.
        FailureEvidence evidence = refuses() ? FailureEvidence.CONNECTION_REFUSED : dead.evidence();
        status = new Status(status.since(), evidence, reporters, diedAt, status.instances());
        addReport(Kind.DECLARED_DEAD, "declared dead", by, new Report(names(by), evidence, by.size(), null));
    }

    /** Adds a history entry such as "suspected by this node and cart-2: no reply". */
    private void addReport(Kind kind, String verb, List<NodeId> by, Report report) {
        String names = Sentences.names(by.stream().map(id -> id.equals(history.self) ? "this node" : history.name(id)));
        String reason = HistoryFormatter.of(report.evidence());
        addStep(kind, verb + " by " + names + ": " + reason, null, report);
    }

    void addStep(Kind kind, String text) {
        addStep(kind, text, null, null);
    }

    private void addStep(Kind kind, String text, @Nullable Probe probe, @Nullable Report report) {
        steps.add(new Step(history.now(), kind, text, history.localHealth, false, probe, report));
        if (steps.size() > MAX_STEPS) {
            steps.remove(0);
        }
    }

    private List<String> names(List<NodeId> members) {
        return members.stream().map(history::name).toList();
    }

    private HistoryEntry event(HistoryEntry.Kind kind) {
        return new HistoryEntry(history.now(), kind, named);
    }

    /**
     * Adds an event to the event log, unless this node is rebuilding its member list after a long
     * pause. If the member is this node itself, only STATUS events are added.
     */
    private void addEvent(HistoryEntry event) {
        boolean isOwn = named != null && named.id().address().equals(history.self.address());
        if (!history.isRejoining && (!isOwn || event.kind() == HistoryEntry.Kind.STATUS)) {
            history.add(event);
        }
    }
}
