/**
 * Internal classes that the core shares with the other modules of this project, which are always
 * released together with it. Those modules use no other internal package of the core. This package
 * has small building blocks that depend on nothing else.
 */
@NullMarked
package io.gossipdiscovery.internal.shared;

import org.jspecify.annotations.NullMarked;
