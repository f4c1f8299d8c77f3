package io.gossipdiscovery.spring.serviceregistry;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if this application registers itself: it has a server or a configured port or service,
 * and no gossip or Spring Cloud property disables registration.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Conditional(OnRegistrationCondition.class)
@ConditionalOnProperty(
        name = {
            "gossip.discovery.registration.enabled",
            "spring.cloud.service-registry.enabled",
            "spring.cloud.service-registry.auto-registration.enabled"
        },
        havingValue = "true",
        matchIfMissing = true)
@interface ConditionalOnGossipRegistration {}
