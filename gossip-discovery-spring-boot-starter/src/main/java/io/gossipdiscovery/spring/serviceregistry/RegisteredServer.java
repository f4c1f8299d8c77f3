package io.gossipdiscovery.spring.serviceregistry;

import java.util.Optional;
import org.springframework.context.SmartLifecycle;

/**
 * Adds a server that is not the web server, such as a gRPC server, to the instance of this
 * application. With a bean of this type, the application registers itself even if it has no web
 * server. The instance then has port 0, until {@link #customize} sets one.
 *
 * <p>An auto-configuration that defines the bean must run before {@code
 * GossipDiscoveryAutoConfiguration}.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RegisteredServer extends RegistrationCustomizer {
    /**
     * The highest {@code SmartLifecycle} phase that the server may use. A server in this phase or a
     * lower one starts before the application is registered, and stops after callers have moved to
     * other instances.
     */
    int PHASE = SmartLifecycle.DEFAULT_PHASE - 2;

    /**
     * Returns the name of the property that can bind the running server to one IP address. The start fails if that is a
     * loopback address, while the instance has an address at which other machines would call it.
     *
     * @since 0.2.0
     */
    default Optional<String> addressProperty() {
        return Optional.empty();
    }
}
