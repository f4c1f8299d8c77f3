package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.InstanceStatus;

/**
 * Lets an operator override the status of all instances that this application has registered. This
 * bean exists only if automatic registration is enabled. Its methods have no effect before the
 * application has registered. Thread-safe. Only this library implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface StatusOverride {

    /** Publishes the given status, regardless of the application's readiness and health. */
    void overrideStatus(InstanceStatus status);

    /** Lets readiness and health decide the status again. */
    void cancelOverride();
}
