/** The checks of the properties, and the error messages at startup. */
@NullMarked
package io.gossipdiscovery.spring.internal.properties;

import org.jspecify.annotations.NullMarked;
