package io.gossipdiscovery.internal.swim.runtime;

import java.util.function.Consumer;

/** All listeners of one node. */
@FunctionalInterface
public interface Listeners {
    /**
     * Invokes {@code call} once for each listener. Implementations should handle exceptions from
     * listeners, because the protocol code that calls this method does not catch them.
     */
    void notify(Consumer<SwimListener> call);
}
