package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.model.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resolves the host name of an instance and filters out addresses that may not be registered
 * directly, such as link-local ones. A host name therefore cannot bypass that restriction.
 */
public final class AllowedAddresses {
    private AllowedAddresses() {}

    /**
     * Resolves a host name, and omits the addresses at which no instance may be registered, such as
     * link-local ones. This method blocks.
     *
     * @param node the address of the local node
     * @throws UnknownHostException if the name has no address at all
     */
    public static List<InetAddress> of(String name, Address node) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(name))
                .filter(it -> InstanceHostValidator.at(node)
                        .allows(Address.of(it, node.port()).host()))
                .toList();
    }
}
