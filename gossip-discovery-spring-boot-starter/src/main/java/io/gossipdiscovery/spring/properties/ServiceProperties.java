package io.gossipdiscovery.spring.properties;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * An additional service of this process, such as a gRPC server. It has the status of the
 * application.
 *
 * @param name Name under which callers find the service.
 * @param id Id of the instance, unique in the service. Default is the instance id of this
 *     application.
 * @param port Port at which callers reach the service.
 * @param scheme Scheme of the service's URI. 'https', 'grpcs' and 'wss' mean TLS.
 * @param metadata Metadata of the service, visible to callers.
 * @since 0.1.0
 */
@UnstableApi
public record ServiceProperties(
        @Nullable String name,
        @Nullable String id,
        @DefaultValue("0") int port,
        @DefaultValue("http") String scheme,
        @DefaultValue Map<String, String> metadata) {

    /** Copies the metadata. */
    public ServiceProperties {
        metadata = Map.copyOf(metadata);
    }
}
