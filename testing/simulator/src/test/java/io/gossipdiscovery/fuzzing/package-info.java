/**
 * Feeds bytes to the protocol that no node would send. Each {@code *FuzzTest} is one target, in a
 * class of its own, because Jazzer runs only one in a process.
 */
@NullMarked
package io.gossipdiscovery.fuzzing;

import org.jspecify.annotations.NullMarked;
