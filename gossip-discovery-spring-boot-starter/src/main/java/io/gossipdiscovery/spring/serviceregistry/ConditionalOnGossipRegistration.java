package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.spring.internal.properties.ConditionalOnSwitches;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if this application registers itself: it has a server or a configured port or service,
 * and no gossip or Spring Cloud property disables registration.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Conditional(OnRegistrationCondition.class)
@ConditionalOnSwitches({
    "gossip.discovery.registration.enabled",
    "spring.cloud.service-registry.enabled",
    "spring.cloud.service-registry.auto-registration.enabled"
})
@interface ConditionalOnGossipRegistration {}
