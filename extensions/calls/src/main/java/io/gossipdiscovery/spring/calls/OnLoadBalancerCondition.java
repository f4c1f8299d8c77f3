package io.gossipdiscovery.spring.calls;

import io.gossipdiscovery.spring.internal.properties.LoadBalancerSwitch;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if this module's load balancer is on. It reads the property as binding does, which also accepts "on". */
final class OnLoadBalancerCondition extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        boolean isOn = LoadBalancerSwitch.isOn(context.getEnvironment());
        return new ConditionOutcome(isOn, LoadBalancerSwitch.PROPERTY + " is " + isOn);
    }
}
