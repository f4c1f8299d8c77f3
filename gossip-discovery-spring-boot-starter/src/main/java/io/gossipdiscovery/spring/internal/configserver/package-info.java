/** Finds a Spring Cloud Config Server by gossip, before the application has its settings. */
@NullMarked
package io.gossipdiscovery.spring.internal.configserver;

import org.jspecify.annotations.NullMarked;
