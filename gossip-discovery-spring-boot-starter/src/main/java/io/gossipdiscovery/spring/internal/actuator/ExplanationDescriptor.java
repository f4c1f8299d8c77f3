package io.gossipdiscovery.spring.internal.actuator;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gossipdiscovery.internal.report.history.Explanation;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.internal.actuator.ServiceDescriptor.TerminationDescriptor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Response of {@code /actuator/gossip/members/{member}}: why this node considers a member alive,
 * suspect or dead.
 *
 * @param name name of the member's first service instance, or else the member's address
 * @param address gossip address of the member
 * @param id address and process start time; null if the member is unknown
 * @param since when this node saw the member enter its current status
 * @param lastReply when the member last replied to a probe from this node
 * @param confirmations number of peers that are known to agree with this node about the member
 * @param calls failed calls of this application to the member, or null if there were none
 * @param ended when and why the instance stopped, if the request named a stopped instance
 * @param steps observations that led to the member's status, oldest first
 */
public record ExplanationDescriptor(
        String name,
        String address,
        @Nullable String id,
        @Nullable MemberStatus status,
        @Nullable Instant started,
        @Nullable Instant since,
        @Nullable Instant lastReply,
        int confirmations,
        @Nullable CallDescriptor calls,
        @Nullable TerminationDescriptor ended,
        List<StepDescriptor> steps)
        implements OperationResponseBody {

    /** Failed calls to an instance. The count resets after an hour without failures. */
    public record CallDescriptor(int failed, Instant last, String reason) {}

    /** One observation that explains a member's status: an {@link Explanation.Step} as JSON. */
    public record StepDescriptor(
            Instant at,
            Explanation.Kind kind,
            String text,
            int localHealth,
            boolean earlier,
            @JsonUnwrapped Explanation.@Nullable Probe probe,
            @JsonUnwrapped Explanation.@Nullable Report report) {
        static StepDescriptor of(Explanation.Step step, boolean isEarlier) {
            return new StepDescriptor(
                    step.at(), step.kind(), step.text(), step.localHealth(), isEarlier, step.probe(), step.report());
        }
    }

    static ExplanationDescriptor of(Explanation explanation, @Nullable CallDescriptor calls) {
        String address = explanation.address().toString();
        Optional<Member> member = explanation.member();
        return new ExplanationDescriptor(
                member.map(Member::name).orElse(address),
                address,
                member.map(it -> it.id().toString()).orElse(null),
                member.map(Member::status).orElse(null),
                member.map(Member::id).map(NodeId::started).orElse(null),
                explanation.status().since(),
                explanation.lastReply(),
                explanation.confirmations(),
                calls,
                null,
                explanation.steps().stream()
                        .map(it -> StepDescriptor.of(it, it.earlier()))
                        .toList());
    }

    /**
     * Explains what happened to an instance that has stopped.
     *
     * @param atAddress the history recorded for the address at which the instance's node ran. It
     *     may include other processes that used the same address earlier or later
     */
    static ExplanationDescriptor of(TerminatedInstance ended, Explanation atAddress) {
        List<StepDescriptor> steps = new ArrayList<>();
        boolean isItsHistory =
                atAddress.member().map(it -> it.id().equals(ended.node())).orElse(false);
        for (Explanation.Step step : atAddress.steps()) {
            if (step.kind() != Explanation.Kind.RESTARTED) {
                steps.add(StepDescriptor.of(step, false));
            } else if (step.at().isBefore(ended.at())) {
                steps.clear();
            } else {
                isItsHistory = true;
                break;
            }
        }
        MemberStatus status = switch (ended.cause()) {
            case DIED, REPLACED -> MemberStatus.DEAD;
            case LEFT -> MemberStatus.LEFT;
            default -> null;
        };
        return new ExplanationDescriptor(
                ended.instance().name(),
                ended.node().address().toString(),
                ended.node().toString(),
                status,
                ended.node().started(),
                ended.at(),
                null,
                0,
                null,
                TerminationDescriptor.of(ended),
                isItsHistory ? steps : List.of());
    }
}
