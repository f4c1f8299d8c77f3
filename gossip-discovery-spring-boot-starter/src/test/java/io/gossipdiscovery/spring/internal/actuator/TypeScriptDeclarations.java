package io.gossipdiscovery.spring.internal.actuator;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes in TypeScript the JSON that Actuator writes for some records. */
final class TypeScriptDeclarations {
    private static final Map<Class<?>, String> SIMPLE_TYPES = Map.of(
            String.class, "string",
            Instant.class, "Instant",
            boolean.class, "boolean",
            Boolean.class, "boolean",
            int.class, "number",
            Integer.class, "number",
            long.class, "number",
            Long.class, "number",
            double.class, "number",
            Double.class, "number");

    /** The records and enums that get a declaration. */
    private final Set<Class<?>> declared = new HashSet<>();

    private TypeScriptDeclarations() {}

    /** Returns declarations for the records and for all types in them, sorted by name. */
    static String of(List<Class<?>> records) {
        TypeScriptDeclarations all = new TypeScriptDeclarations();
        records.forEach(all::reference);
        return all.declared.stream()
                .sorted(Comparator.comparing(all::name))
                .map(all::declaration)
                .collect(Collectors.joining());
    }

    private String declaration(Class<?> type) {
        rejectJacksonAnnotations(type);
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> "\n    | '" + constant + "'")
                    .collect(Collectors.joining("", "\nexport type " + name(type) + " =", ";\n"));
        }
        return "\nexport interface " + name(type) + " {\n" + fields(type, false) + "}\n";
    }

    private String fields(Class<?> record, boolean areOptional) {
        StringBuilder fields = new StringBuilder();
        for (RecordComponent field : record.getRecordComponents()) {
            boolean isOptional = areOptional || field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (field.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                fields.append(fields(field.getType(), isOptional));
            } else {
                rejectJacksonAnnotations(field.getAccessor());
                String type = reference(field.getGenericType());
                fields.append("    %s%s: %s;\n".formatted(field.getName(), isOptional ? "?" : "", type));
            }
        }
        return fields.toString();
    }

    /** Returns how a field names its type, and notes the types that need a declaration. */
    private String reference(Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            Type[] arguments = generic.getActualTypeArguments();
            if (Collection.class.isAssignableFrom(raw)) {
                return reference(arguments[0]) + "[]";
            }
            if (Map.class.isAssignableFrom(raw)) {
                return "Record<string, " + reference(arguments[1]) + ">";
            }
        } else if (type instanceof Class<?> plain) {
            if (plain.isArray()) {
                return reference(plain.getComponentType()) + "[]";
            }
            if (plain.isRecord() || plain.isEnum()) {
                if (declared.add(plain)) {
                    declaration(plain); // finds the types in it
                }
                return name(plain);
            }
            if (SIMPLE_TYPES.containsKey(plain)) {
                return SIMPLE_TYPES.get(plain);
            }
        }
        throw new AssertionError("Add the JSON of " + type + " to TypeScriptDeclarations");
    }

    /** If two types have the same name, the name of the enclosing class comes first. */
    private String name(Class<?> type) {
        String name = type.getSimpleName();
        boolean isShared = declared.stream()
                .anyMatch(it -> it != type && it.getSimpleName().equals(name));
        Class<?> enclosing = type.getEnclosingClass();
        return isShared && enclosing != null ? enclosing.getSimpleName() + name : name;
    }

    /** Such an annotation could rename or hide a field. */
    private static void rejectJacksonAnnotations(AnnotatedElement element) {
        if (Stream.of(element.getAnnotations())
                .anyMatch(it -> it.annotationType().isAnnotationPresent(JacksonAnnotation.class))) {
            throw new AssertionError("TypeScriptDeclarations does not know the JSON of " + element);
        }
    }
}
