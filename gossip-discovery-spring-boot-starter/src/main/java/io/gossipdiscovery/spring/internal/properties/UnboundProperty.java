package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * A name below {@code gossip.discovery} that Spring Boot's binder matches with no property. Its
 * value is not stored, because it may be a secret.
 *
 * @param name the name as it was written
 * @param source the name of its property source
 */
record UnboundProperty(String name, String source) {

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of(PREFIX);

    private static final Pattern SECURITY_WORD =
            Pattern.compile("(?i)secur|secret|passw|key|token|cert|trust|crypt|verif|bundle|tls|[._-]ssl");

    /**
     * Matches the environment variables that Kubernetes generates for each service, as {@code
     * NAME=value}. A variable that ends in {@code _PORT} could also be a misplaced property, so it
     * is recognized by its value.
     */
    private static final Pattern SERVICE_VARIABLE =
            Pattern.compile("\\w+_(SERVICE_(HOST|PORT\\w*)=|PORT_\\d+_(TCP|UDP|SCTP)\\w*=|PORT=(tcp|udp|sctp)://).*");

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
     * Returns the unbound properties of all sources, including those that another source overrides.
     */
    static List<UnboundProperty> findIn(Environment environment) {
        return sourcesOf(environment).flatMap(source -> findIn(source).stream()).toList();
    }

    /** Returns the property sources that can list their names. */
    static Stream<IterableConfigurationPropertySource> sourcesOf(Environment environment) {
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast);
    }

    private static List<UnboundProperty> findIn(IterableConfigurationPropertySource source) {
        List<ConfigurationPropertyName> names =
                source.stream().filter(ROOT::isAncestorOf).toList();
        if (names.isEmpty()) {
            return List.of();
        }
        BoundNames bound = new BoundNames(source);
        new Binder(source).bind(ROOT, Bindable.of(GossipDiscoveryProperties.class), bound);

        return names.stream()
                .filter(name -> !bound.contains(name) && !isServiceVariable(source, name))
                .map(name -> of(source, name))
                .toList();
    }

    private static UnboundProperty of(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        String sourceName = source.getUnderlyingSource() instanceof PropertySource<?> it ? it.getName() : "";
        return new UnboundProperty(
                SECRET_IN_NAME.matcher(asWritten(source, name)).replaceAll("******"),
                SECRET_IN_SOURCE.matcher(sourceName).replaceAll("******"));
    }

    private static boolean isServiceVariable(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return property != null
                && SERVICE_VARIABLE
                        .matcher(asWritten(source, name) + "=" + property.getValue())
                        .matches();
    }

    private static String asWritten(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        // The origin of an entry in SPRING_APPLICATION_JSON is that variable, not the entry.
        return property != null
                        && property.getOrigin() instanceof PropertySourceOrigin origin
                        && origin.getPropertyName().matches("(?is).*gossip.*")
                ? origin.getPropertyName()
                : name.toString();
    }

    /** Returns whether the name suggests that the property is meant to protect something. */
    boolean looksLikeSecurity() {
        return SECURITY_WORD.matcher(name).find();
    }

    /**
     * Records the names that the binder reads from one source. Spring Boot's own {@code
     * NoUnboundElementsBindHandler} cannot be used, because it reports valid variables such as
     * {@code GOSSIP_DISCOVERY_SECURITY_KEY_FILE}.
     */
    private static final class BoundNames implements BindHandler {
        private final ConfigurationPropertySource source;
        private final Set<String> names = new HashSet<>();

        BoundNames(ConfigurationPropertySource source) {
            this.source = source;
        }

        boolean contains(ConfigurationPropertyName name) {
            return names.contains(withoutSeparators(name));
        }

        @Override
        public <T> Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            ConfigurationProperty property = source.getConfigurationProperty(name);
            // A group takes no value, but YAML gives it an empty one if it has no entries.
            boolean isGroup = target.getType().toClass().isRecord();
            if (property != null && (!isGroup || property.getValue().toString().isEmpty())) {
                names.add(withoutSeparators(name));
            }
            return target;
        }

        /** Ignores an invalid value, which is reported when the property is bound for use. */
        @Override
        public @Nullable Object onFailure(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) {
            return null;
        }

        /** In an environment variable, an underscore can stand for either a dot or a dash. */
        private static String withoutSeparators(ConfigurationPropertyName name) {
            return name.toString().replaceAll("[-.\\[\\]]", "");
        }
    }
}
