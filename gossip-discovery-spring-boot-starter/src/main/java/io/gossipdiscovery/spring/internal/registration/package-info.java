/** Registers this application and drains it at shutdown. */
@NullMarked
package io.gossipdiscovery.spring.internal.registration;

import org.jspecify.annotations.NullMarked;
