/** Queries nodes over TCP without joining their cluster. */
@NullMarked
package io.gossipdiscovery.internal.client;

import org.jspecify.annotations.NullMarked;
