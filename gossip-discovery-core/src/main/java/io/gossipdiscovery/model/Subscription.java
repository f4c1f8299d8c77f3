package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * Handle for removing a registered watcher, subscriber or handler. Thread-safe. Only this library
 * implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface Subscription extends AutoCloseable {
    /** Unregisters the callback. Does not wait for a running call to finish. */
    @Override
    void close();
}
