/** Determines where this node listens and which address other nodes use. */
@NullMarked
package io.gossipdiscovery.spring.internal.network;

import org.jspecify.annotations.NullMarked;
