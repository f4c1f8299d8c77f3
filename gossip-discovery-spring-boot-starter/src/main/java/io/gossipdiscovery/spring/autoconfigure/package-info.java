/**
 * Spring Boot auto-configuration. Use the names of these classes to exclude them or to order your
 * own configuration.
 *
 * <pre>
 * &#64;AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
 * &#64;ConditionalOnGossipDiscoveryEnabled
 * public class ShopAutoConfiguration {}
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
