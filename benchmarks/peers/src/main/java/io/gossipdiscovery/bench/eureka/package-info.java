/** A Eureka server for the comparison. */
@NullMarked
package io.gossipdiscovery.bench.eureka;

import org.jspecify.annotations.NullMarked;
