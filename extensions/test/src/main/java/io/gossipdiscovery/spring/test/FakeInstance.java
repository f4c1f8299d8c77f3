package io.gossipdiscovery.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a service instance that the application can discover in a {@link GossipTest}. The
 * instance is only registered, and no server is started for it. If the test calls the instance,
 * start a server at its address yourself.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Repeatable(FakeInstance.All.class)
public @interface FakeInstance {
    /** Service name. */
    String service();

    /** Instance id, unique within the service. Default: service name, a dash and the port. */
    String id() default "";

    /** Host name or IP address that callers use. */
    String host() default "127.0.0.1";

    /** Port that callers use. 0 means none. */
    int port() default 0;

    /** Whether callers must use TLS. */
    boolean secure() default false;

    /** Metadata, each entry as {@code name=value}. */
    String[] metadata() default {};

    /**
     * The zero-based number of the node that registers the instance. By default, instances are
     * assigned to the nodes by round robin.
     */
    int node() default -1;

    /** Holds several {@link FakeInstance} annotations. The compiler adds it. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @Documented
    @Inherited
    @interface All {
        /** The annotations, in the order of the source code. */
        FakeInstance[] value();
    }
}
