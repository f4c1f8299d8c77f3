/** Lets a Spring Boot Admin server report the instances that are unhealthy or have crashed. */
@NullMarked
package io.gossipdiscovery.spring.admin;

import org.jspecify.annotations.NullMarked;
