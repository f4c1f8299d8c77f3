/** What monitoring needs beyond the callable instances: Spring Boot Admin and Prometheus. */
@NullMarked
package io.gossipdiscovery.spring.internal.monitoring;

import org.jspecify.annotations.NullMarked;
