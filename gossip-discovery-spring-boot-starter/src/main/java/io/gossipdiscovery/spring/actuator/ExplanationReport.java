package io.gossipdiscovery.spring.actuator;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

import io.gossipdiscovery.model.Explanation;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.loadbalancer.CallFailures;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Response of {@code /actuator/gossip/{member}}: why this node considers a member alive, suspect or
 * dead.
 *
 * @param name name of the member's first service instance, or else the member's address
 * @param address gossip address of the member
 * @param id address and process start time; null if the member is unknown
 * @param since when this node saw the member enter its current status
 * @param lastReply when the member last replied to a probe from this node
 * @param confirmations number of peers that are known to agree with this node about the member
 * @param calls failed calls of this application to the member, or null if there were none
 * @param steps observations that led to the member's status, oldest first
 */
public record ExplanationReport(
        String name,
        String address,
        @Nullable String id,
        @Nullable MemberStatus status,
        @Nullable Instant started,
        @Nullable Instant since,
        @Nullable Instant lastReply,
        int confirmations,
        @Nullable CallReport calls,
        List<StepReport> steps)
        implements OperationResponseBody {

    /** Failed calls to an instance. The count resets after an hour without failures. */
    public record CallReport(int failed, Instant last, String reason) {
        static CallReport of(CallFailures.Failures failures) {
            return new CallReport(failures.total(), failures.last(), failures.reason());
        }
    }

    /** One observation that explains a member's status: an {@link Explanation.Step} as JSON. */
    public record StepReport(
            Instant at,
            Explanation.Kind kind,
            String text,
            int localHealth,
            boolean earlier,
            @JsonUnwrapped Explanation.@Nullable Probe probe,
            @JsonUnwrapped Explanation.@Nullable Report report) {
        static StepReport of(Explanation.Step step) {
            return new StepReport(
                    step.at(),
                    step.kind(),
                    step.text(),
                    step.localHealth(),
                    step.earlier(),
                    step.probe(),
                    step.report());
        }
    }

    static ExplanationReport of(Explanation explanation, @Nullable CallReport calls) {
        String address = explanation.address().toString();
        Optional<Member> member = explanation.member();
        return new ExplanationReport(
                member.map(Member::name).orElse(address),
                address,
                member.map(it -> it.id().toString()).orElse(null),
                member.map(Member::status).orElse(null),
                member.map(Member::id).map(NodeId::started).orElse(null),
                explanation.status().since(),
                explanation.lastReply(),
                explanation.confirmations(),
                calls,
                explanation.steps().stream().map(StepReport::of).toList());
    }
}
