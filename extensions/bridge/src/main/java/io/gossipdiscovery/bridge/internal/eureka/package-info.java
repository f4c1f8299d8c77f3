/**
 * Implements Eureka's API, and copies registrations from an existing Eureka server during a
 * migration.
 */
@NullMarked
package io.gossipdiscovery.bridge.internal.eureka;

import org.jspecify.annotations.NullMarked;
