/** Answers the polls of other sites. */
@NullMarked
package io.gossipdiscovery.sites.internal.exports;

import org.jspecify.annotations.NullMarked;
