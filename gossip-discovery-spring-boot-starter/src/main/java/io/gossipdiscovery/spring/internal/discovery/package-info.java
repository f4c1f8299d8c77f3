/** Converts the catalog for Spring Cloud's {@code DiscoveryClient}, and publishes changes as events. */
@NullMarked
package io.gossipdiscovery.spring.internal.discovery;

import org.jspecify.annotations.NullMarked;
