package io.gossipdiscovery.internal.swim.runtime;

import java.util.function.Consumer;

/** All listeners of one node. */
@FunctionalInterface
public interface Listeners {
    /** Calls {@code call} once for each listener. The protocol does not catch exceptions. */
    void notify(Consumer<SwimListener> call);
}
