package io.gossipdiscovery.config;

import io.gossipdiscovery.model.Address;

/**
 * Where a node listens, and where others find it.
 *
 * @param address IP address to bind. A wildcard needs an advertised address. Default 127.0.0.1
 * @param firstPort first port to try, for UDP and TCP alike. 0 takes any free one. Default 0
 * @param lastPort last port to try
 * @param advertisedAddress IP address that others use. Empty for the bound one
 * @param advertisedPort port that others use. 0 for the bound one
 */
public record BindConfig(
        String address, int firstPort, int lastPort, String advertisedAddress, int advertisedPort) {

    public BindConfig {
        if (address == null || address.isBlank()) {
            throw new IllegalArgumentException("bind.address must not be empty");
        }
        Checks.between("bind.port", firstPort, 0, 65535);
        Checks.between("the last bind.port", lastPort, firstPort, 65535);
        Checks.between("advertise.port", advertisedPort, 0, 65535);
        advertisedAddress = advertisedAddress == null ? "" : advertisedAddress;
    }

    public BindConfig withPorts(int first, int last) {
        return new BindConfig(address, first, last, advertisedAddress, advertisedPort);
    }

    /**
     * Returns whether only this machine can reach the node.
     *
     * @throws IllegalArgumentException if one of the addresses is not an IP address
     */
    public boolean isLoopback() {
        return Address.of(address, 1).isLoopback()
                && (advertisedAddress.isBlank() || Address.of(advertisedAddress, 1).isLoopback());
    }
}
