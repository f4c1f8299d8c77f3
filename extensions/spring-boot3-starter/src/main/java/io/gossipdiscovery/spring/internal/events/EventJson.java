package io.gossipdiscovery.spring.internal.events;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import java.time.Month;
import java.time.Year;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The JSON format of events, queries and responses for Spring Boot 3. It configures Jackson 2 to
 * use the same format as Jackson 3 does in the Spring Boot 4 starter. {@code EventJsonTest} runs
 * against both versions.
 */
public final class EventJson {
    private EventJson() {}

    /** Returns a builder with the modules on the class path, such as Kotlin's. */
    public static JsonMapper.Builder builder() {
        SimpleModule forms = new SimpleModule();
        store(forms, Month.class, Integer.class, Month::getValue, Month::of);
        forms.addKeyDeserializer(Month.class, new KeyDeserializer() {
            @Override
            public Month deserializeKey(String name, DeserializationContext context) {
                return Month.valueOf(name);
            }
        });
        store(forms, Locale.class, String.class, Locale::toLanguageTag, Locale::forLanguageTag);
        return JsonMapper.builder()
                .annotationIntrospector(new JacksonAnnotationIntrospector() {
                    /** Before 2.20, Jackson would not see that {@code getXPosition} reads {@code xPosition}. */
                    @Override
                    public @Nullable PropertyName findRenameByField(
                            MapperConfig<?> config, AnnotatedField field, PropertyName name) {
                        String ofGetter =
                                StringUtils.uncapitalizeAsProperty(StringUtils.capitalize(name.getSimpleName()));
                        return name.hasSimpleName(ofGetter) ? null : name.withSimpleName(ofGetter);
                    }
                })
                .findAndAddModules()
                .addModule(forms)
                .withConfigOverride(
                        Year.class, year -> year.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.NUMBER_INT)))
                .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
                .visibility(PropertyAccessor.CREATOR, Visibility.PUBLIC_ONLY)
                .enable(MapperFeature.USE_STD_BEAN_NAMING)
                .enable(ifKnown("FIX_FIELD_NAME_UPPER_CASE_PREFIX")) // since Jackson 2.20
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.READ_ENUMS_USING_TO_STRING)
                .disable(
                        SerializationFeature.FAIL_ON_EMPTY_BEANS,
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .enable(
                        SerializationFeature.WRITE_DATES_WITH_ZONE_ID,
                        SerializationFeature.WRITE_ENUMS_USING_TO_STRING);
    }

    private static MapperFeature[] ifKnown(String name) {
        return Arrays.stream(MapperFeature.values())
                .filter(feature -> feature.name().equals(name))
                .toArray(MapperFeature[]::new);
    }

    /**
     * Registers a serializer and a deserializer that represent {@code type} as {@code form} in
     * JSON, for example a {@code Month} as an {@code Integer}.
     */
    private static <T, F> void store(
            SimpleModule module, Class<T> type, Class<F> form, Function<T, F> write, Function<F, T> read) {
        module.addSerializer(type, new StdDelegatingSerializer(new Conversion<>(type, form, write)));
        module.addDeserializer(type, new StdDelegatingDeserializer<>(new Conversion<>(form, type, read)));
    }

    private record Conversion<I, O>(Class<I> from, Class<O> to, Function<I, O> function) implements Converter<I, O> {
        @Override
        public O convert(I value) {
            return function.apply(value);
        }

        @Override
        public JavaType getInputType(TypeFactory types) {
            return types.constructType(from);
        }

        @Override
        public JavaType getOutputType(TypeFactory types) {
            return types.constructType(to);
        }
    }
}
