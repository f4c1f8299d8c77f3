package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.model.Instance;

/**
 * Changes the instance of this application before it is registered. Beans of this type run in
 * order, after the port of the web server is known.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RegistrationCustomizer {
    /** Returns the instance to register. Any status set here is ignored. */
    Instance customize(Instance instance);
}
