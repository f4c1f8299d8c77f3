package io.gossipdiscovery.spring.internal.serviceregistry;

import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Adds metadata with the location of the actuator, which Spring Boot Admin reads. */
final class ManagementMetadata {

    /**
     * The metadata key for the path of the health endpoint, relative to the actuator's context
     * path. It is added only if the application configures that path, whose default is {@code
     * health}.
     */
    private static final String HEALTH_PATH = "health.path";

    /** The further endpoints to which the Prometheus targets and the cluster page of another node point. */
    private static final List<String> LINKED_ENDPOINTS = List.of("prometheus", "gossip", "serviceregistry");

    private ManagementMetadata() {}

    /**
     * Adds the actuator's port, path, scheme and address, if it has web endpoints.
     *
     * @param separate the actuator's own server, or null if it has none
     * @param node the address of this node
     */
    static Instance addTo(
            Instance instance, Environment environment, WebServer main, @Nullable WebServer separate, Address node) {
        String endpoints = environment.getProperty("management.endpoints.web.base-path", "/actuator");
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        if (separate != null) {
            metadata.putIfAbsent(MetadataKeys.MANAGEMENT_PORT, String.valueOf(separate.port()));
            metadata.putIfAbsent(
                    MetadataKeys.MANAGEMENT_PATH,
                    environment.getProperty("management.server.base-path", "") + endpoints);
            metadata.putIfAbsent(MetadataKeys.MANAGEMENT_SCHEME, separate.isSecure() ? "https" : "http");
            Address address = separate.address();
            if (address != null && ApplicationInstance.isReachable(address, node)) {
                metadata.putIfAbsent(Instance.MANAGEMENT_ADDRESS, address.host());
            }
        } else if (main.containerPath() != null && instance.port() > 0) {
            metadata.putIfAbsent(MetadataKeys.MANAGEMENT_PORT, String.valueOf(instance.port()));
            metadata.putIfAbsent(
                    MetadataKeys.MANAGEMENT_PATH, main.containerPath() + dispatcherPath(environment) + endpoints);
        } else if (environment.containsProperty("local.management.port") && main.port() > 0) {
            metadata.putIfAbsent(MetadataKeys.MANAGEMENT_PORT, String.valueOf(main.port()));
            metadata.putIfAbsent(
                    MetadataKeys.MANAGEMENT_PATH,
                    environment.getProperty("server.servlet.context-path", "")
                            + dispatcherPath(environment)
                            + endpoints);
        }
        Binder.get(environment)
                .bind("management.endpoints.web.path-mapping.health", String.class)
                .ifBound(it -> metadata.putIfAbsent(HEALTH_PATH, it.replaceFirst("^/+", "")));
        for (String endpoint : LINKED_ENDPOINTS) {
            Binder.get(environment)
                    .bind("management.endpoints.web.path-mapping." + endpoint, String.class)
                    .ifBound(it -> metadata.putIfAbsent(
                            MetadataKeys.MANAGEMENT_PATH_MAPPING + endpoint, it.replaceFirst("^/+", "")));
        }
        return instance.withMetadata(metadata);
    }

    private static String dispatcherPath(Environment environment) {
        return environment.getProperty("spring.mvc.servlet.path", "")
                + environment.getProperty("spring.webflux.base-path", "");
    }
}
