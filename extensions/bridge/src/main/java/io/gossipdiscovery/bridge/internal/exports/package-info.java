/** Answers the polls of other sites. */
@NullMarked
package io.gossipdiscovery.bridge.internal.exports;

import org.jspecify.annotations.NullMarked;
