package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.internal.shared.node.Instances;
import io.gossipdiscovery.model.Address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Looks up the host of an instance, so that a name cannot lead the bridge to an address that the
 * instance could not have registered.
 */
public final class AllowedAddresses {
    private AllowedAddresses() {}

    /**
     * Returns the addresses of a name that a node accepts. Blocks.
     *
     * @param node the address of that node
     * @throws UnknownHostException if the name has no such address
     */
    public static List<InetAddress> of(String name, Address node) throws UnknownHostException {
        List<InetAddress> allowed =
                Stream.of(InetAddress.getAllByName(name))
                        .filter(
                                it ->
                                        Instances.isAllowedHost(
                                                Address.of(it, node.port()).host(), node))
                        .toList();
        if (allowed.isEmpty()) {
            throw new UnknownHostException(name + " has no address that other machines may use");
        }
        return allowed;
    }
}
