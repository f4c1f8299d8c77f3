/** Size limits, text handling and logging that all layers and modules share. */
@NullMarked
package io.gossipdiscovery.internal.common;

import org.jspecify.annotations.NullMarked;
