package io.gossipdiscovery.spring.internal.cache;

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
     * Returns this eviction if other instances can read its key, otherwise one that clears the
     * cache. They can read a {@link String}, an {@link Integer}, a {@link Long} and a {@link UUID}.
     */
    Eviction sendable() {
        boolean isReadable =
                key instanceof String text
                        ? text.length() <= MAX_KEY_LENGTH
                                && StandardCharsets.UTF_8.newEncoder().canEncode(text)
                        : typeOf(key) != '-';
        return isReadable ? this : new Eviction(cache, null);
    }

    byte[] toBytes() {
        Object sent = sendable().key;
        return (cache + '\0' + typeOf(sent) + (sent == null ? "" : sent))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Reads an eviction. If its key cannot be read, the result clears the cache. */
    static Eviction read(byte[] bytes) {
        String[] parts = new String(bytes, StandardCharsets.UTF_8).split("\0", 2);
        return new Eviction(
                parts[0],
                parts.length < 2 || parts[1].isEmpty()
                        ? null
                        : readKey(parts[1].charAt(0), parts[1].substring(1)));
    }

    private static @Nullable Object readKey(char type, String text) {
        try {
            return switch (type) {
                case 'S' -> text;
                case 'I' -> Integer.valueOf(text);
                case 'L' -> Long.valueOf(text);
                case 'U' -> UUID.fromString(text);
                default -> null;
            };
        } catch (IllegalArgumentException e) {
            return null;
        }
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
