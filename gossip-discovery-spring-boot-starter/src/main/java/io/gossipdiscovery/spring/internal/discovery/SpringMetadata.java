package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.model.Instance;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Guards against instance metadata that would break Spring Cloud in the calling application.
 * Registering such metadata is refused. If another member registers it, the value is removed or
 * capped, and the instance still gets calls.
 */
public final class SpringMetadata {
    /**
     * A metadata key that instances must not use. If a single instance has it, Spring Cloud Gateway
     * fails to update the CORS rules of all routes.
     */
    private static final String CORS = "cors";

    private static final String WEIGHT = "weight";

    /**
     * The highest allowed load balancer weight. Spring's weighted load balancer allocates memory in
     * proportion to the weights.
     */
    private static final int MAX_WEIGHT = 10_000;

    private SpringMetadata() {}

    /**
     * Throws an {@link IllegalArgumentException} if the metadata has a {@code cors} entry, a
     * weight above {@link #MAX_WEIGHT}, or an unreadable value for {@link Instance#PROBE}.
     */
    public static void check(Map<String, String> metadata) {
        if (isTooHeavy(metadata)) {
            throw new IllegalArgumentException("the metadata weight is more than " + MAX_WEIGHT);
        }
        if (!metadata.getOrDefault(Instance.PROBE, "").matches("(?i)\\s*(true|yes|on|1|false|no|off|0|)\\s*")) {
            throw new IllegalArgumentException("the metadata " + Instance.PROBE + " is neither true nor false");
        }
        if (metadata.containsKey(CORS)) {
            throw new IllegalArgumentException(
                    "the metadata has the name 'cors', which makes Spring Cloud Gateway fail to update the CORS rules of all routes");
        }
    }

    /**
     * Returns the metadata in a form that is safe to pass to Spring Cloud. The {@code cors} entry
     * is removed, because it would break the CORS rules of Spring Cloud Gateway. The {@code weight}
     * entry is capped at {@link #MAX_WEIGHT}.
     */
    public static Map<String, String> harmless(Map<String, String> metadata) {
        if (!isTooHeavy(metadata) && !metadata.containsKey(CORS)) {
            return metadata;
        }
        Map<String, String> copy = new TreeMap<>(metadata);
        copy.remove(CORS);
        if (isTooHeavy(metadata)) {
            copy.put(WEIGHT, String.valueOf(MAX_WEIGHT));
        }
        return Collections.unmodifiableMap(copy);
    }

    private static boolean isTooHeavy(Map<String, String> metadata) {
        try {
            return Integer.parseInt(metadata.getOrDefault(WEIGHT, "1")) > MAX_WEIGHT;
        } catch (NumberFormatException e) {
            return false; // Spring uses its default for a weight that is not a number.
        }
    }
}
