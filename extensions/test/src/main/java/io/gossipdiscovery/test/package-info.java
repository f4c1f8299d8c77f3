/** A cluster of real nodes without sockets, for tests. */
@NullMarked
package io.gossipdiscovery.test;

import org.jspecify.annotations.NullMarked;
