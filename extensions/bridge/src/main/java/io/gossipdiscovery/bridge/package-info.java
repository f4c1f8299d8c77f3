/**
 * Lets programs without this library register and find services. Start with {@link
 * io.gossipdiscovery.bridge.Bridge}.
 */
@NullMarked
package io.gossipdiscovery.bridge;

import org.jspecify.annotations.NullMarked;
