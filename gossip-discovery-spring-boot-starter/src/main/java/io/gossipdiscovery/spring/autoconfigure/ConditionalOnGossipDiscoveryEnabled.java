package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.properties.ConditionalOnSwitches;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Matches unless {@code gossip.discovery.enabled} or {@code spring.cloud.discovery.enabled} is
 * false.
 *
 * @since 0.1.0
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ConditionalOnSwitches({"gossip.discovery.enabled", "spring.cloud.discovery.enabled"})
public @interface ConditionalOnGossipDiscoveryEnabled {}
