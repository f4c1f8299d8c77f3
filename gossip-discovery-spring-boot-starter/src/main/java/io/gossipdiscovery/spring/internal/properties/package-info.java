/** Properties, their checks and startup error messages. */
@NullMarked
package io.gossipdiscovery.spring.internal.properties;

import org.jspecify.annotations.NullMarked;
