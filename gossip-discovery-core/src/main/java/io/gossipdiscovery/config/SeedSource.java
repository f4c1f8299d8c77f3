package io.gossipdiscovery.config;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Address;
import java.util.List;

/**
 * Finds addresses of other nodes. In a Spring application, each bean of this type adds seeds to the
 * configured ones.
 *
 * @since 0.1.0
 */
@FunctionalInterface
@UnstableApi
public interface SeedSource {
    /**
     * Returns the addresses where other nodes may be. The address of this node may be among them.
     *
     * <p>Called about every 30 s, and every second while the node has no peers. Calls do not
     * overlap. A call may block, which delays no other source. If it throws, the node keeps the
     * previous addresses. Closing the node interrupts the call.
     */
    List<Address> resolve();
}
