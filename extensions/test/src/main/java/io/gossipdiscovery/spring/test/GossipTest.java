package io.gossipdiscovery.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a {@code @SpringBootTest} its own cluster in memory. The application and the other nodes
 * run the same code as in production, but without sockets.
 *
 * <pre>{@code
 * @SpringBootTest
 * @GossipTest(nodes = 3)
 * @FakeInstance(service = "stock", port = 8081)
 * class CartTest {
 *     @Autowired DiscoveryClient client;
 *     @Autowired GossipTestCluster cluster;
 * }
 * }</pre>
 *
 * <p>When the context has started, the application knows all instances. A test can change the
 * cluster through the {@code GossipTestCluster} bean; after each test method, the changes are
 * undone. Each application context has its own cluster. Test classes with equal annotations share a
 * context.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface GossipTest {
    /** Number of other nodes, from 0 to 64. */
    int nodes() default 1;
}
