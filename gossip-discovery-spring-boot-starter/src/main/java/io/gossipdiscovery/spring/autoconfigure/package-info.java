/**
 * Spring Boot auto-configuration, split by optional dependency. An application can replace most
 * beans with its own.
 */
@NullMarked
package io.gossipdiscovery.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
