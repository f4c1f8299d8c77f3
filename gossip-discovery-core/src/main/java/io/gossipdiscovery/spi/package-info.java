/**
 * Building blocks that the core shares with the other modules of this project.
 *
 * <p><strong>This package is not part of the API.</strong> It serves our own starters and
 * extensions, and may change in any release. Applications should not use it.
 */
@NullMarked
package io.gossipdiscovery.spi;

import org.jspecify.annotations.NullMarked;
