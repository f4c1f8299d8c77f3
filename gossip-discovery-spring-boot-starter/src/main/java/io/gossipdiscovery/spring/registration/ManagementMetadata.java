package io.gossipdiscovery.spring.registration;

import io.gossipdiscovery.model.Instance;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import java.util.Map;
import java.util.TreeMap;

/** Adds metadata with the location of the actuator, which Spring Boot Admin reads. */
final class ManagementMetadata {
    private static final String PORT = "management.port";
    private static final String CONTEXT_PATH = "management.context-path";
    private static final String SCHEME = "management.scheme";

    private ManagementMetadata() {}

    /** Adds the actuator's port, path and scheme as metadata, if it has web endpoints. */
    static Instance addTo(Instance instance, Environment environment) {
        String port = environment.getProperty("local.management.port");
        if (port == null) {
            return instance;
        }
        boolean isSeparate = !port.equals(environment.getProperty("local.server.port"));
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        metadata.putIfAbsent(PORT, port);
        metadata.putIfAbsent(
                CONTEXT_PATH,
                (isSeparate
                                ? environment.getProperty("management.server.base-path", "")
                                : applicationPath(environment))
                        + environment.getProperty(
                                "management.endpoints.web.base-path", "/actuator"));
        if (isSeparate) {
            boolean isSecure = hasTls(environment, "management.server.ssl");
            metadata.putIfAbsent(SCHEME, isSecure ? "https" : "http");
        }
        return instance.withMetadata(metadata);
    }

    /**
     * Returns whether a web server uses TLS.
     *
     * @param prefix prefix of its TLS settings, such as {@code server.ssl}
     */
    static boolean hasTls(Environment environment, String prefix) {
        return environment.getProperty(prefix + ".enabled", Boolean.class, true)
                && Binder.get(environment)
                        .bind(prefix, Bindable.mapOf(String.class, Object.class))
                        .isBound();
    }

    private static String applicationPath(Environment environment) {
        return environment.getProperty("server.servlet.context-path", "")
                + environment.getProperty("spring.mvc.servlet.path", "")
                + environment.getProperty("spring.webflux.base-path", "");
    }
}
