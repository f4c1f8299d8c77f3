package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.TcpAnswer;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why a node considers the member at an address alive, suspect or dead. Immutable.
 *
 * @param address the address of the member
 * @param member the current state of the member, or empty if it is not known
 * @param status when and why the member entered its current status
 * @param lastReply when the member last replied to a probe from this node, or null
 * @param steps the member's history, oldest first. Empty if the member never had a problem
 * @param confirmations number of peers that are known to agree with this node about the member
 */
public record Explanation(
        Address address,
        Optional<Member> member,
        Status status,
        @Nullable Instant lastReply,
        List<Step> steps,
        int confirmations) {

    /**
     * When a member entered its current status, and the evidence for that status.
     *
     * @param since when the status began, or null if this node did not see it begin
     * @param evidence the strongest evidence against a suspect or dead member, otherwise null
     * @param reporters number of nodes that reported this member as suspect or dead
     * @param deadAt when a suspect will be declared dead, or when a dead member died; otherwise
     *     null
     * @param instances when each service instance entered its current status, where known
     */
    public record Status(
            @Nullable Instant since,
            @Nullable FailureEvidence evidence,
            int reporters,
            @Nullable Instant deadAt,
            Map<Instance.Key, Instant> instances) {
        /** Placeholder for a member with no recorded status. */
        public static final Status NONE = new Status(null, null, 0, null, Map.of());
    }

    /**
     * Whether a member has the same view of the cluster as this node.
     *
     * @param isSame whether the views match, or null if not yet known
     * @param lastSame when the views were last the same, or null
     * @param differentSince when the views began to differ, or null
     */
    public record Agreement(
            @Nullable Boolean isSame,
            @Nullable Instant lastSame,
            @Nullable Instant differentSince) {
        /** Placeholder until the member's view of the cluster is compared with this node's. */
        public static final Agreement UNKNOWN = new Agreement(null, null, null);
    }

    /** The type of an entry in a member's history. */
    public enum Kind {
        /** The member was already suspect, dead or had left when this node first learned of it. */
        FOUND,
        /** The member answered a probe again, after a failed probe or a suspicion. */
        REPLY,
        /** The member did not reply to a probe. */
        NO_REPLY,
        /** A node reported the member as suspect. */
        SUSPECTED,
        /** The member was declared dead. */
        DECLARED_DEAD,
        /** The member left the cluster. */
        LEFT,
        /** The member announced that it is alive after being suspected or declared dead. */
        REFUTED,
        /** A new process replaced the member at the same address. */
        RESTARTED
    }

    /**
     * An entry in a member's history.
     *
     * @param text the event in one line
     * @param localHealth this node's own health score at that time. 0 is healthy, and the score
     *     rises when this node misses replies
     * @param earlier whether the entry dates from before the member's latest restart
     * @param probe result of the probe if {@code kind} is REPLY or NO_REPLY, otherwise null
     * @param report who reported the failure if {@code kind} is SUSPECTED or DECLARED_DEAD,
     *     otherwise null
     */
    public record Step(
            Instant at,
            Kind kind,
            String text,
            int localHealth,
            boolean earlier,
            @Nullable Probe probe,
            @Nullable Report report) {
        /** Returns a copy that is marked as dating from before the member's latest restart. */
        public Step ofEarlierProcess() {
            return new Step(at, kind, text, localHealth, true, probe, report);
        }
    }

    /**
     * Result of a probe sent by this node. Members are identified by {@link Member#name}.
     *
     * @param millis how long the probe took
     * @param attempts how many times this node tried to ping the target
     * @param path how the reply came, or null if there was none
     * @param helpers members that probed the target indirectly and also got no reply
     * @param missingHelpers members that did not answer the request for an indirect probe
     * @param tcp result of the TCP connection attempt, or null if there was none
     */
    public record Probe(
            long millis,
            int attempts,
            @Nullable ReplyPath path,
            List<String> helpers,
            List<String> missingHelpers,
            @Nullable TcpAnswer tcp) {}

    /**
     * A report that a member is suspect or dead.
     *
     * @param by names of the one or two nodes that sent this particular report
     * @param reporters number of nodes that have reported the member, including earlier reports
     * @param deadAt when the suspicion times out; null if it is refuted or the member is dead
     */
    public record Report(
            List<String> by,
            FailureEvidence evidence,
            int reporters,
            @Nullable Instant deadAt) {}
}
