package io.gossipdiscovery.spring.internal.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How this application registers itself.
 *
 * @param enabled Whether to register this application.
 * @param host Host name or IP address that callers use, such as the name in the certificate of the
 *     web server. Default is the address at which other nodes reach this one.
 * @param scheme Scheme that callers use: 'https' if a proxy adds TLS. Default depends on
 *     server.ssl.
 * @param port Port that callers use, for example behind a port mapping or without a web server.
 *     Default is the port of the web server.
 * @param healthGroup Name of an actuator health group. While the group is unhealthy, other
 *     applications do not call this instance.
 */
public record RegistrationProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String host,
        @Nullable Scheme scheme,
        @Nullable Integer port,
        @Nullable String healthGroup) {

    /** Scheme that callers use. */
    public enum Scheme {
        HTTP,
        HTTPS
    }
}
