package io.gossipdiscovery.bridge.internal.config;

import io.gossipdiscovery.internal.common.HostPort;
import java.net.InetSocketAddress;

/** Parses the options that say where an API listens. */
public final class ListenAddress {

    private ListenAddress() {}

    /**
     * Parses a listen address of the form {@code HOST:PORT} or {@code PORT}. If only a port is
     * given, the host is the loopback address.
     *
     * @throws IllegalArgumentException if the text has neither form
     */
    public static InetSocketAddress parse(Api api, String text) {
        String address = text.strip();
        return HostPort.parse(address.matches("\\d+") ? "127.0.0.1:" + address : address)
                .filter(HostPort::hasPort)
                .map(it -> new InetSocketAddress(it.host(), it.port()))
                .filter(it -> !it.isUnresolved())
                .orElseThrow(() -> new IllegalArgumentException(
                        "--%s is '%s'. Write a port such as %d for this machine only, or an address of this machine and a port such as 0.0.0.0:%3$d."
                                .formatted(api, address, api == Api.DNS ? 8600 : 8500)));
    }
}
