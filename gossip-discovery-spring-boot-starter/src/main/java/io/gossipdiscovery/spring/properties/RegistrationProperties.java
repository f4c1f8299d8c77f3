package io.gossipdiscovery.spring.properties;

import io.gossipdiscovery.annotation.UnstableApi;
import java.time.Duration;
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
 * @param healthGroup Name of an actuator health group, which is checked every five seconds by
 *     default. While the group is unhealthy, other applications do not call this instance. Default
 *     is 'readiness' if that group exists. Empty for none.
 * @param healthCheckInterval Time between two checks of the health group, in whole seconds. A check
 *     that fails is repeated after one second.
 * @param initialStatus Status with which this application starts. With 'out-of-service', it gets no
 *     calls until an operator sets its status to UP. Default is 'up', unless
 *     the 'initial-status' of Eureka or ZooKeeper is OUT_OF_SERVICE.
 * @param statusFile File that is read every second. The text UP lets this application get calls. Any other text, an empty file, or one that is not UTF-8 takes it out of service. If the file disappears or cannot be read, the last status stays.
 * @param healthCheckPath Path, including any context path, that this application requests at its registered address
 *     before it becomes ready, or a whole URL. It gets no calls until the answer is a 2xx or Actuator's OUT_OF_SERVICE.
 *     The check ends with its first success.
 * @since 0.1.0
 */
@UnstableApi
public record RegistrationProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String host,
        @Nullable Scheme scheme,
        @Nullable Integer port,
        @Nullable String healthGroup,
        @DefaultValue("5s") Duration healthCheckInterval,
        @Nullable InitialStatus initialStatus,
        @Nullable String statusFile,
        @Nullable String healthCheckPath) {

    /** Whether an application gets calls as soon as it is ready. */
    @UnstableApi
    public enum InitialStatus {
        /** It gets calls as soon as it is ready. */
        UP,
        /** It gets no calls until an operator sets its status to UP. */
        OUT_OF_SERVICE
    }

    /** Scheme that callers use. */
    @UnstableApi
    public enum Scheme {
        /** Plain HTTP. */
        HTTP,
        /** HTTP over TLS. */
        HTTPS
    }
}
