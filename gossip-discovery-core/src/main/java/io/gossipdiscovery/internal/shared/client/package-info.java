/** Queries nodes over TCP without joining their cluster. */
@NullMarked
package io.gossipdiscovery.internal.shared.client;

import org.jspecify.annotations.NullMarked;
