/** Knows all members and merges what others report about them. */
@NullMarked
package io.gossipdiscovery.internal.swim.membership;

import org.jspecify.annotations.NullMarked;
