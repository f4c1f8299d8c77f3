package io.gossipdiscovery.internal.catalog.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeMetadata;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * These tests find the fields of {@link Instance} by reflection. If you add one, they fail until it
 * has a value in {@link #COMPLETE}, a {@code with} method, and a place in the codec, in {@code
 * equals} and in {@code toString}.
 */
class InstanceCodecTest {
    private static final Instance BARE = Instance.of("a", "a", "a", 1);

    /** Differs from {@link #BARE} in every field. */
    private static final Instance COMPLETE = Instance.of("Orders", "orders-1", "10.0.0.1", 8080)
            .withSecure(true)
            .withStatus(InstanceStatus.DRAINING)
            .withVersion("2.0")
            .withMetadata(Map.of("zone", "ä"));

    static Stream<Field> fields() {
        return Stream.of(Instance.class.getDeclaredFields())
                .filter(it -> Modifier.isFinal(it.getModifiers()) && !Modifier.isStatic(it.getModifiers()))
                .peek(it -> it.setAccessible(true));
    }

    @ParameterizedTest
    @MethodSource("fields")
    void everyFieldReachesOtherNodes(Field field) throws ReflectiveOperationException {
        NodeMetadata sent = NodeMetadata.first(Map.of()).next(List.of(COMPLETE));
        Instance received = TestRecords.decode(2, TestRecords.encode(sent), Assertions::fail)
                .instances()
                .get(0);

        assertThat(field.get(COMPLETE)).as("its value in COMPLETE").isNotEqualTo(field.get(BARE));
        assertThat(field.get(received)).isEqualTo(field.get(COMPLETE));
    }

    @ParameterizedTest
    @MethodSource("fields")
    void aChangeOfAnyFieldIsNoticedAndKeepsTheOthers(Field field) throws ReflectiveOperationException {
        Method with = Stream.of(Instance.class.getMethods())
                .filter(it -> it.getName().equalsIgnoreCase("with" + field.getName()))
                .filter(it -> it.getParameterCount() == 1)
                .findFirst()
                .orElseThrow();
        Instance changed = (Instance) with.invoke(BARE, field.get(COMPLETE));

        assertThat(changed).isNotEqualTo(BARE).doesNotHaveToString(BARE.toString());
        assertThat(with.invoke(COMPLETE, field.get(COMPLETE))).isEqualTo(COMPLETE);
    }
}
