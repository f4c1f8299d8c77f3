/** Limited queues that run callbacks of the application on threads of their own. */
@NullMarked
package io.gossipdiscovery.internal.callbacks;

import org.jspecify.annotations.NullMarked;
