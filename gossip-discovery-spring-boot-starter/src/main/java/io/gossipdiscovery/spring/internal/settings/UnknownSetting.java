package io.gossipdiscovery.spring.internal.settings;

import io.gossipdiscovery.spring.internal.settings.KnownSetting.Shape;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A property that looks like one of this library's settings, but that nothing reads. The property's
 * value is not stored, because it may be a secret.
 *
 * @param name the name as it was written
 * @param source the name of its property source
 * @param nearest the setting that was probably meant, formatted for that property source, for
 *     example as an environment variable
 * @param isSecurity whether a security setting was meant
 * @param identity the name in lower case without separators or list indexes, used to avoid
 *     duplicate warnings
 */
record UnknownSetting(
        String name, String source, String nearest, boolean isSecurity, String identity) {

    /**
     * Matches the environment variables that Kubernetes generates for each service, such as {@code
     * NAME_SERVICE_HOST}. {@code NAME_PORT} could also be a real setting, so it is recognized by
     * its value instead.
     */
    private static final Pattern SERVICE_VARIABLE =
            Pattern.compile(
                    "\\w+_(SERVICE_(HOST|PORT(_\\w+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}$]+)");

    /**
     * Matches a secret inside a property name. A value becomes part of the name if the user
     * mistypes the separator between the two.
     */
    private static final Pattern SECRET_IN_NAME = Pattern.compile("(?<=[:= ]).+|[A-Za-z0-9+/]{43}");

    /**
     * Matches the {@code user:password} part of a URL. The name of a property source may contain
     * such a URL.
     */
    private static final Pattern SECRET_IN_SOURCE = Pattern.compile("(?<=//)[^/]+(?=@)");

    /**
     * Returns each unknown setting once, as it appears in the source with the highest precedence.
     */
    static List<UnknownSetting> findIn(ConfigurableEnvironment environment) {
        List<Property> unread = new ArrayList<>();
        Set<String> inPlaceholders = new HashSet<>();
        for (Property property :
                environment.getPropertySources().stream()
                        .flatMap(Property::allOf)
                        .filter(Property::mayBeOurs)
                        .toList()) {
            if (KnownSetting.ALL.stream().anyMatch(property::isBoundTo)) {
                addPlaceholders(property.value(), environment, inPlaceholders);
            } else if (!property.isServiceVariable() && !property.isEmptyGroup()) {
                unread.add(property);
            }
        }

        // A property that a real setting refers to through a placeholder is in use, so it is not
        // reported.
        Set<String> skipped = new HashSet<>(inPlaceholders);
        List<UnknownSetting> found = new ArrayList<>();
        for (Property property : unread) {
            boolean isSecurity = property.written.meansSecurity(property.value());
            if ((isSecurity || property.written.isBelowPrefix())
                    && skipped.add(property.written.identity())) {
                found.add(
                        new UnknownSetting(
                                SECRET_IN_NAME.matcher(property.name).replaceAll("******"),
                                SECRET_IN_SOURCE
                                        .matcher(property.source.getName())
                                        .replaceAll("******"),
                                property.spell(property.written.nearest(isSecurity)),
                                isSecurity,
                                property.written.identity()));
            }
        }
        return found;
    }

    /**
     * Collects the property names that a value refers to through placeholders, following references
     * recursively.
     */
    private static void addPlaceholders(
            String value, ConfigurableEnvironment environment, Set<String> identities) {
        for (MatchResult placeholder : PLACEHOLDER.matcher(value).results().toList()) {
            String name = placeholder.group(1);
            if (identities.add(new PropertyNameMatcher(name).identity())) {
                environment.getPropertySources().stream()
                        .flatMap(source -> Stream.ofNullable(source.getProperty(name)))
                        .findFirst()
                        .ifPresent(
                                next -> addPlaceholders(next.toString(), environment, identities));
            }
        }
    }

    /**
     * One entry of a property source.
     *
     * @param prefix the prefix with which property names in this source must start, usually empty.
     *     For example, it is {@code SHOP_} if the application has called {@code
     *     SpringApplication.setEnvironmentPrefix("shop")}
     */
    private record Property(
            PropertySource<?> source, String prefix, String name, PropertyNameMatcher written) {

        static Stream<Property> allOf(PropertySource<?> source) {
            if (source instanceof CompositePropertySource composite) {
                return composite.getPropertySources().stream().flatMap(Property::allOf);
            }
            if (!(source instanceof EnumerablePropertySource<?> listed)) {
                return Stream.empty();
            }
            // Do not import PropertySourceInfo. The Spring Boot 3 build replaces this fully
            // qualified name in the source text with the type that Spring Boot 3 has instead.
            String given =
                    source instanceof org.springframework.boot.env.PropertySourceInfo info
                            ? info.getPrefix()
                            : null;
            String prefix = given == null || given.isBlank() ? "" : asVariable(given) + "_";
            return Stream.of(listed.getPropertyNames())
                    .map(
                            name ->
                                    new Property(
                                            source,
                                            prefix,
                                            name,
                                            new PropertyNameMatcher(
                                                    name.startsWith(prefix)
                                                            ? name.substring(prefix.length())
                                                            : name)));
        }

        boolean mayBeOurs() {
            return written.mentionsUs() || written.identity().endsWith("verifyname");
        }

        String value() {
            return Objects.toString(source.getProperty(name), "");
        }

        boolean isServiceVariable() {
            return SERVICE_VARIABLE.matcher(name).matches()
                    || name.endsWith("_PORT") && value().matches("(tcp|udp|sctp)://.*");
        }

        /**
         * Returns whether this is a group of settings without entries, which YAML produces if all
         * of them are commented out.
         */
        boolean isEmptyGroup() {
            return written.isGroup() && value().isEmpty();
        }

        /**
         * Returns whether the property name that the user wrote is a valid spelling of the given
         * setting. To apply Spring Boot's own relaxed binding rules, this method puts the property
         * into an empty property source and looks the setting up there.
         */
        boolean isBoundTo(KnownSetting setting) {
            if (!name.startsWith(prefix)
                    || !written.identity().contains(String.join("", setting.words()))) {
                return false;
            }
            Map<String, Object> entry = Map.of(name.substring(prefix.length()), "");
            ConfigurationPropertySource alone =
                    Objects.requireNonNull(
                            ConfigurationPropertySource.from(
                                    isVariable()
                                            ? new SystemEnvironmentPropertySource(
                                                    source.getName(), entry)
                                            : new MapPropertySource(source.getName(), entry)));
            Predicate<ConfigurationPropertyName> isFound =
                    it -> alone.getConfigurationProperty(it) != null;
            List<String> indexes = written.indexes;
            ConfigurationPropertyName real = setting.name(firstIndex());
            return switch (setting.shape()) {
                case VALUE -> isFound.test(real);
                case LIST ->
                        isFound.test(real)
                                || !indexes.isEmpty()
                                        && isFound.test(
                                                real.append(
                                                        "["
                                                                + indexes.get(indexes.size() - 1)
                                                                + "]"));
                // A setting of type Map, such as the metadata, accepts entries with any name.
                // Reject only an entry that looks like the cluster's encryption key. Wrong YAML
                // indentation could move that secret into the metadata, where it would be
                // published.
                case MAP ->
                        alone.containsDescendantOf(real) == ConfigurationPropertyState.PRESENT
                                && !written.isKey(value());
            };
        }

        String spell(KnownSetting setting) {
            String real = setting.name(firstIndex()) + (setting.shape() == Shape.MAP ? ".*" : "");
            return isVariable() ? prefix + asVariable(real) : real;
        }

        private static String asVariable(String name) {
            return name.replaceAll("[-\\]]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT);
        }

        private String firstIndex() {
            return written.indexes.isEmpty() ? "0" : written.indexes.get(0);
        }

        private boolean isVariable() {
            return source instanceof SystemEnvironmentPropertySource;
        }
    }
}
