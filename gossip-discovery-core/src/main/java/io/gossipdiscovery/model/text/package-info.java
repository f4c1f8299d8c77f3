/** Checks and escapes text that may come from other members. */
@NullMarked
package io.gossipdiscovery.model.text;

import org.jspecify.annotations.NullMarked;
