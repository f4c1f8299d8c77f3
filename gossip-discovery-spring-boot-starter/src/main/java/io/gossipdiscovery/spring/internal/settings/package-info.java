/** Properties, their checks and startup error messages. */
@NullMarked
package io.gossipdiscovery.spring.internal.settings;

import org.jspecify.annotations.NullMarked;
