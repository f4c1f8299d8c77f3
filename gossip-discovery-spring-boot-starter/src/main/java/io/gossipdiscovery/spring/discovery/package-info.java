/**
 * Spring Cloud's discovery clients, with filters and change events.
 *
 * <pre>
 * &#64;Bean
 * InstanceFilter withoutCanaries() {
 *     return instance -&gt; !"canary".equals(instance.getMetadata().get("track"));
 * }
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.spring.discovery;

import org.jspecify.annotations.NullMarked;
