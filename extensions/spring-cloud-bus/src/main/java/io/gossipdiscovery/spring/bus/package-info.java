/** Spring Cloud Bus without a message broker. */
@NullMarked
package io.gossipdiscovery.spring.bus;

import org.jspecify.annotations.NullMarked;
