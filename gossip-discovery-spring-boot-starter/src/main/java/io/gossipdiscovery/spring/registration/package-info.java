/**
 * Controls what an application registers.
 *
 * <pre>
 * &#64;Bean
 * RegistrationCustomizer releaseVersion() {
 *     return instance -&gt; instance.withVersion("2.4.0");
 * }
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.spring.registration;

import org.jspecify.annotations.NullMarked;
