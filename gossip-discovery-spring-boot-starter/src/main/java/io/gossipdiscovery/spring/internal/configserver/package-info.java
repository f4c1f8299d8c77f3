/** Finds a Spring Cloud Config Server by gossip, before the application has its properties. */
@NullMarked
package io.gossipdiscovery.spring.internal.configserver;

import org.jspecify.annotations.NullMarked;
