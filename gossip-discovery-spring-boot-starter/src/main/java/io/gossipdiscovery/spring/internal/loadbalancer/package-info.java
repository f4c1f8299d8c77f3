/** Keeps the instances of Spring Cloud LoadBalancer current, and tells the node about its calls. */
@NullMarked
package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.NullMarked;
