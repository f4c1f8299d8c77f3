package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.model.Instance;
import java.util.Locale;

/**
 * The address to which a call goes. A load balancer recognizes instances by it, because not all
 * HTTP clients report an instance id.
 *
 * @param host an IP address or a host name
 * @param port the port of the instance
 */
public record Target(String host, int port) {
    /** Converts the host to lower case, and removes the brackets of an IPv6 address. */
    public Target {
        host = host.replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the target of calls to an instance. */
    public static Target of(Instance instance) {
        return new Target(instance.host(), instance.port());
    }

    /** Returns host and port as they appear in a URL. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
