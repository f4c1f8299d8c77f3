/** Supplies monitoring tools with unhealthy and crashed instances. */
@NullMarked
package io.gossipdiscovery.spring.internal.monitoring;

import org.jspecify.annotations.NullMarked;
