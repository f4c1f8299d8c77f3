/**
 * Supplies monitoring tools with unhealthy and crashed instances, and records calls that found no
 * instance.
 */
@NullMarked
package io.gossipdiscovery.spring.internal.monitoring;

import org.jspecify.annotations.NullMarked;
