package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/** Tells which addresses this machine has, and which of them other machines can use. */
public final class OwnAddresses {
    private static final Logger log = BackgroundLog.getLogger(OwnAddresses.class);

    /**
     * Dummy destinations for finding this machine's default route. They are from the IP ranges that
     * are reserved for examples (RFC 5737 and RFC 3849), so only the default route should match
     * them.
     */
    private static final List<Address> ANYWHERE = List.of(Address.of("203.0.113.1", 9), Address.of("2001:db8::1", 9));

    /** How long an attempt to connect may take. The target then counts as unreachable. */
    private static final int CONNECT_MILLIS = 1_000;

    private OwnAddresses() {}

    /** Returns whether a network interface of this machine has the IP address. */
    public static boolean has(Address address) {
        try {
            return address.isLoopback() || NetworkInterface.getByInetAddress(address.inet()) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /**
     * Returns the source addresses that this machine would use to reach the given destinations. No
     * packet is sent. The result omits duplicates, and addresses that other machines cannot use.
     *
     * <p>A destination may be this machine itself, as when this node is one of the seeds. That
     * address is returned first, because other nodes already know it.
     */
    public static List<Address> addressesTowards(List<Address> others) {
        return others.stream()
                .sorted(Comparator.comparing(it -> !has(it)))
                .flatMap(it -> sourceOfRouteTo(it).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the address that other machines most likely use: that of the default route, or else
     * that of the first interface, with IPv4 before IPv6. Empty if this machine has only loopback
     * and link-local addresses.
     */
    public static Optional<Address> likeliestAddress() {
        return ANYWHERE.stream()
                .flatMap(it -> sourceOfRouteTo(it).stream())
                .findFirst()
                .or(OwnAddresses::firstAddress);
    }

    /** Connects to a TCP port, and returns the source address if that succeeds and other machines can use it. */
    public static Optional<Address> sourceOfConnectionTo(Address target) {
        // The socket of a channel uses no proxy, and an interrupt ends its wait.
        try (Socket socket = SocketChannel.open().socket()) {
            socket.connect(new InetSocketAddress(target.inet(), target.port()), CONNECT_MILLIS);
            return Optional.of(Address.of(socket.getLocalAddress(), 1)).filter(OwnAddresses::isUsable);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Address> sourceOfRouteTo(Address target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(target.inet(), target.port()));
            boolean isOnOneLink = target.isV4() && target.inet().isLinkLocalAddress();
            return Optional.of(Address.of(socket.getLocalAddress(), 1))
                    .filter(it -> isUsable(it) || isOnOneLink && it.inet().isLinkLocalAddress());
        } catch (IOException | RuntimeException e) {
            log.debug("Found no route to {}", target, e);
            return Optional.empty();
        }
    }

    private static Optional<Address> firstAddress() {
        try {
            List<Address> all = new ArrayList<>();
            for (NetworkInterface network : NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList()) {
                if (network.isUp()) {
                    network.inetAddresses().forEach(it -> all.add(Address.of(it, 1)));
                }
            }
            return all.stream().filter(OwnAddresses::isUsable).min(Comparator.comparing(it -> !it.isV4()));
        } catch (SocketException e) {
            log.debug("Cannot list the network interfaces", e);
            return Optional.empty();
        }
    }

    private static boolean isUsable(Address address) {
        return !address.isLoopback() && !address.isWildcard() && !address.inet().isLinkLocalAddress();
    }
}
