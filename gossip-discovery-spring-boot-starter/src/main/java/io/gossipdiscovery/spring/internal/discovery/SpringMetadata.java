package io.gossipdiscovery.spring.internal.discovery;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps metadata away from Spring Cloud that would harm the caller. The application cannot register
 * such metadata. If another member announces it, the instance still gets calls, but without the
 * harmful value.
 */
public final class SpringMetadata {
    /**
     * With this entry on one instance, Spring Cloud Gateway fails to update the CORS rules of all
     * routes.
     */
    private static final String CORS = "cors";

    private static final String WEIGHT = "weight";

    /** The highest weight. Spring's load balancer needs memory for each unit of it. */
    private static final int MAX_WEIGHT = 10_000;

    private SpringMetadata() {}

    /** Throws an {@link IllegalArgumentException} if the metadata is harmful. */
    public static void check(Map<String, String> metadata) {
        if (isTooHeavy(metadata)) {
            throw new IllegalArgumentException("the metadata weight is more than " + MAX_WEIGHT);
        }
        if (metadata.containsKey(CORS)) {
            throw new IllegalArgumentException(
                    "the metadata has the name 'cors', which makes Spring Cloud Gateway fail to update the CORS rules of all routes");
        }
    }

    /**
     * Returns the metadata without {@code cors}, and with a weight of at most {@link #MAX_WEIGHT}.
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
            return false; // callers use their default weight
        }
    }
}
