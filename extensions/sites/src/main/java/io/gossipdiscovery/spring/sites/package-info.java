/** Runs the links to other sites inside a Spring Boot application. */
@NullMarked
package io.gossipdiscovery.spring.sites;

import org.jspecify.annotations.NullMarked;
