package io.gossipdiscovery.spring.cache;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Message that makes other instances evict a cache entry.
 *
 * @param cache name of the cache
 * @param key null to clear the cache
 */
record Eviction(String cache, @Nullable Object key) {
    /** Maximum key length in characters. For longer keys, receivers clear the whole cache. */
    private static final int MAX_KEY_LENGTH = 1_000;

    /**
     * Returns the eviction as bytes. Other instances can read keys that are a {@link String}, an
     * {@link Integer}, a {@link Long} or a {@link UUID}. For any other key, they clear their cache.
     */
    byte[] toBytes() {
        String text = String.valueOf(key);
        char type = text.length() > MAX_KEY_LENGTH ? '-' : typeOf(key);
        return (cache + '\0' + type + (type == '-' ? "" : text)).getBytes(StandardCharsets.UTF_8);
    }

    static Eviction read(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int end = text.indexOf('\0');
        String key = text.substring(end + 2);
        return new Eviction(
                text.substring(0, end),
                switch (text.charAt(end + 1)) {
                    case 'S' -> key;
                    case 'I' -> Integer.valueOf(key);
                    case 'L' -> Long.valueOf(key);
                    case 'U' -> UUID.fromString(key);
                    default -> null;
                });
    }

    private static char typeOf(@Nullable Object key) {
        if (key instanceof String) {
            return 'S';
        } else if (key instanceof Integer) {
            return 'I';
        } else if (key instanceof Long) {
            return 'L';
        }
        return key instanceof UUID ? 'U' : '-';
    }
}
