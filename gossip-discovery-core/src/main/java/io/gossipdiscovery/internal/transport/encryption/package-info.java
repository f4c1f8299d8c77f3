/** Encrypts packets with the key of the cluster. Start with {@link PacketCipher}. */
@NullMarked
package io.gossipdiscovery.internal.transport.encryption;

import org.jspecify.annotations.NullMarked;
