/** Encrypts packets with the key of the cluster. Start with {@link PacketCipher}. */
@NullMarked
package io.gossipdiscovery.internal.encryption;

import org.jspecify.annotations.NullMarked;
