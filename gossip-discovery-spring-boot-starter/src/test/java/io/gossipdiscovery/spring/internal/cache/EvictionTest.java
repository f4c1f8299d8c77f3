package io.gossipdiscovery.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

class EvictionTest {
    @ParameterizedTest
    @MethodSource
    void commonKeysCanBeSent(Object key) {
        Eviction eviction = new Eviction("prices", key);

        assertThat(Eviction.read(eviction.toBytes())).isEqualTo(eviction);
    }

    static Stream<Object> commonKeysCanBeSent() {
        return Stream.of("", "shoes\0größe", 42, Long.MIN_VALUE, new UUID(1, 2));
    }

    @ParameterizedTest
    @MethodSource
    void otherKeysClearTheCache(Object key) {
        assertThat(Eviction.read(new Eviction("prices", key).toBytes()))
                .isEqualTo(new Eviction("prices", null));
    }

    static Stream<Object> otherKeysClearTheCache() {
        return Stream.of(
                List.of("shoes", 42), 1.5, "x".repeat(100_000), "half a pair " + (char) 0xd83d);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"prices", "prices\0", "prices\0I\nforged line", "prices\0U1", "prices\0?"})
    void anUnreadableKeyClearsTheCache(String text) {
        assertThat(Eviction.read(text.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new Eviction("prices", null));
    }
}
