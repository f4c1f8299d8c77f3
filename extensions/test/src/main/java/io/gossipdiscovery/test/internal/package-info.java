/** Nodes and their network in memory. Not part of the API. */
@NullMarked
package io.gossipdiscovery.test.internal;

import org.jspecify.annotations.NullMarked;
