package io.gossipdiscovery.spi.node;

import io.gossipdiscovery.internal.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spi.BackgroundLog;

import org.slf4j.Logger;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** Tells which addresses this machine has, and which of them leads to a seed. */
public final class ThisMachine {
    private static final Logger log = BackgroundLog.getLogger(ThisMachine.class);

    private ThisMachine() {}

    /** Returns whether a network interface of this machine has the IP address. */
    public static boolean has(Address address) {
        try {
            return address.isLoopback()
                    || NetworkInterface.getByInetAddress(address.inet()) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /**
     * Returns the local source address of the route to the seed. Sends no packet.
     *
     * @param bound wildcard address that the node listens on; determines whether IPv6 can be used
     * @return empty if there is no route, or if other machines cannot use its address
     */
    public static Optional<Address> addressTowards(String seed, Address bound) {
        try (DatagramSocket socket = new DatagramSocket()) {
            Address address = Seeds.parse(seed).resolve().get(0);
            socket.connect(new InetSocketAddress(address.inet(), address.port()));
            return Optional.of(Address.of(socket.getLocalAddress(), 1))
                    .filter(source -> !source.isLoopback() && !source.isWildcard())
                    .filter(source -> source.isV4() || !bound.isV4());
        } catch (IOException | RuntimeException e) {
            log.debug("Found no route to seed {}", seed, e);
            return Optional.empty();
        }
    }
}
