/** The HTTP server and its limits. */
@NullMarked
package io.gossipdiscovery.bridge.internal.http;

import org.jspecify.annotations.NullMarked;
