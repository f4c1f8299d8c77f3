/** The size limits that all layers share, and the validation of names and metadata against them. */
@NullMarked
package io.gossipdiscovery.internal.common;

import org.jspecify.annotations.NullMarked;
