/** Data types for publish/subscribe and request/response messaging between applications. */
@NullMarked
package io.gossipdiscovery.messaging;

import org.jspecify.annotations.NullMarked;
