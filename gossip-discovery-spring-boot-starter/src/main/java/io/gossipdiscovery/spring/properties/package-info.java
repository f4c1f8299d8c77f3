/**
 * The properties under {@code gossip.discovery}. Their names are stable, whereas these types change whenever a property
 * for tuning the protocol does.
 *
 * <pre>{@code
 * String cluster = context.getBean(GossipDiscoveryProperties.class).cluster();
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.spring.properties;

import org.jspecify.annotations.NullMarked;
