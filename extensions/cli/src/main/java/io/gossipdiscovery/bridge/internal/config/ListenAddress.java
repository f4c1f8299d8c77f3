package io.gossipdiscovery.bridge.internal.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;

/** Parses the options that say where an API listens. */
final class ListenAddress {

    private ListenAddress() {}

    /**
     * Parses a listen address of the form {@code HOST:PORT} or {@code PORT}. If only a port is
     * given, the host is the loopback address.
     *
     * @throws IllegalArgumentException if the text has neither form
     */
    static InetSocketAddress parse(Api api, String text) {
        String address = text.strip();
        try {
            if (address.matches("\\d+")) {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(address));
            }
            URI uri = new URI("//" + address).parseServerAuthority();
            InetSocketAddress parsed = new InetSocketAddress(uri.getHost(), uri.getPort());
            if (!parsed.isUnresolved() && address.equals(uri.getHost() + ":" + uri.getPort())) {
                return parsed;
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // Fall through to the exception below, which explains the expected format.
        }
        throw new IllegalArgumentException(
                "--%s is '%s'. Write a port such as %d for this machine only, or an address of this machine and a port such as 0.0.0.0:%3$d."
                        .formatted(api, address, api == Api.DNS ? 8600 : 8500));
    }
}
