package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import java.util.List;

/**
 * Lists the instances that a monitoring system should check. Unlike a discovery client, it includes
 * those that are unhealthy or have crashed. Thread-safe. Only this library implements this
 * interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface MonitoredInstances {

    /** Returns the instances, or none if the node is not running. Does no I/O. */
    List<Entry> list();

    /**
     * An instance that should be checked.
     *
     * @param instance the instance as it was last registered
     * @param status {@code DEAD} after a crash, {@code SUSPECT} while its node does not reply, and
     *     otherwise the name of the reported status
     * @param hasCrashed whether the instance has ended without an orderly stop
     */
    @UnstableApi
    record Entry(Instance instance, String status, boolean hasCrashed) {}
}
