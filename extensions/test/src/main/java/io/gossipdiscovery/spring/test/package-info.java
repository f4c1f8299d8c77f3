/**
 * Annotations that give a Spring Boot test a cluster in memory.
 *
 * <pre>
 * &#64;SpringBootTest
 * &#64;GossipTest(nodes = 1)
 * &#64;FakeInstance(service = "stock", port = 8081)
 * class CartTest {}
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.spring.test;

import org.jspecify.annotations.NullMarked;
