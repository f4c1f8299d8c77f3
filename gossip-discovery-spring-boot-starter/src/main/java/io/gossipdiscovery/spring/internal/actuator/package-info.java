/** Health, endpoint, info and metrics. */
@NullMarked
package io.gossipdiscovery.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
