/**
 * The part of {@link io.gossipdiscovery.spi} that reaches into a node: how it is started, and the
 * rules that it applies to instances, seeds and keys.
 *
 * <p><strong>This package is not part of the API.</strong> It serves our own starters and
 * extensions, and may change in any release. Applications should not use it.
 */
@NullMarked
package io.gossipdiscovery.spi.node;

import org.jspecify.annotations.NullMarked;
