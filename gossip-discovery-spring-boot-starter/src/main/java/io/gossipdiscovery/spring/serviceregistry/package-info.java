/**
 * Registers this application, through Spring Cloud's {@code ServiceRegistry}. A bean can change what is registered:
 *
 * <pre>
 * &#64;Bean
 * RegistrationCustomizer releaseVersion() {
 *     return instance -&gt; instance.withVersion("2.4.0");
 * }
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.spring.serviceregistry;

import org.jspecify.annotations.NullMarked;
