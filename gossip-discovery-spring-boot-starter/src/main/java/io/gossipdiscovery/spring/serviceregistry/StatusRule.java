package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.model.InstanceStatus.DRAINING;
import static io.gossipdiscovery.model.InstanceStatus.OUT_OF_SERVICE;
import static io.gossipdiscovery.model.InstanceStatus.STARTING;
import static io.gossipdiscovery.model.InstanceStatus.UP;

import io.gossipdiscovery.model.InstanceStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which status callers see for an instance.
 *
 * <p>An application that refuses traffic is DOWN and not OUT_OF_SERVICE, because the platform removes it too, so
 * callers may still use the fallback. The cluster page therefore shows even a planned refusal as unhealthy.
 */
final class StatusRule {
    private StatusRule() {}

    /**
     * Returns the status of an instance.
     *
     * <ul>
     *   <li>An operator's override takes precedence over readiness and checks.
     *   <li>Once the application has started, a check that says OUT_OF_SERVICE takes precedence over DOWN, because only
     *       OUT_OF_SERVICE keeps callers from reaching the instance through the fallback address.
     *   <li>Otherwise, the worst of readiness and the checks counts.
     *   <li>An instance that drains is never UP. Any other status stays, because DRAINING would make the instance a last
     *       resort for calls.
     * </ul>
     *
     * @param readiness the readiness of the application, or the status with which it has registered an instance by hand
     * @param checks the latest result of each {@link StatusCheck}
     * @param override the status that an operator has set, if any
     * @param isStopping whether the shutdown has begun
     */
    static InstanceStatus decide(
            InstanceStatus readiness,
            List<InstanceStatus> checks,
            @Nullable InstanceStatus override,
            boolean isStopping) {
        InstanceStatus own = worstOf(readiness, checks);
        InstanceStatus status = override == null ? own : override;
        return status == UP && (isStopping || own == DRAINING) ? DRAINING : status;
    }

    private static InstanceStatus worstOf(InstanceStatus readiness, List<InstanceStatus> checks) {
        if (readiness != STARTING && checks.contains(OUT_OF_SERVICE)) {
            return OUT_OF_SERVICE;
        }
        InstanceStatus worst = readiness;
        for (InstanceStatus result : checks) {
            if (result != UP && (worst == UP || worst == DRAINING)) {
                worst = result;
            }
        }
        return worst;
    }
}
