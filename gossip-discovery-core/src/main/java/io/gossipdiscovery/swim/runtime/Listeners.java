package io.gossipdiscovery.swim.runtime;

import java.util.function.Consumer;

/** All listeners of one node. */
@FunctionalInterface
public interface Listeners {
    /** Passes an event to each listener. An exception aborts the current protocol step. */
    void notify(Consumer<SwimListener> event);
}
