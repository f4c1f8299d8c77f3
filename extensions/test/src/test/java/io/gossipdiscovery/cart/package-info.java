/** An application with a Feign client, and its first test. */
@NullMarked
package io.gossipdiscovery.cart;

import org.jspecify.annotations.NullMarked;
