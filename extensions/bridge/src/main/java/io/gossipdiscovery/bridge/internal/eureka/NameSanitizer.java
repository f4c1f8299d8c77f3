package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.model.Instance;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.UUID;

/**
 * Converts the application names and instance ids of Eureka clients to names that are valid in the
 * catalog. Eureka allows any text, so an invalid name is replaced by a similar name that ends in a
 * hash of the original.
 */
final class NameSanitizer {

    /** The number of leading characters of an invalid name that are kept in its sanitized form. */
    private static final int KEPT_CHARACTERS = 64;

    private NameSanitizer() {}

    /**
     * Converts a Eureka application name to a service name. As in Eureka, names that differ only in
     * case denote the same application.
     */
    static String service(String app) {
        String name = app.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
        return isValid(name, "id") ? name : replacement(name);
    }

    static String id(String id) {
        return isValid("service", id) ? id : replacement(id);
    }

    static Instance.Key key(String app, String id) {
        return new Instance.Key(service(app), id(id));
    }

    private static boolean isValid(String service, String id) {
        try {
            new Instance.Key(service, id);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String replacement(String name) {
        String start = name.substring(0, Math.min(name.length(), KEPT_CHARACTERS));
        return start.replaceAll("^\\W|[^\\w.-]", "_")
                + "_"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }
}
