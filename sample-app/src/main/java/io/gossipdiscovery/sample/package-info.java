/** Two services in one application: {@code shop} calls {@code orders} by name. */
@NullMarked
package io.gossipdiscovery.sample;

import org.jspecify.annotations.NullMarked;
