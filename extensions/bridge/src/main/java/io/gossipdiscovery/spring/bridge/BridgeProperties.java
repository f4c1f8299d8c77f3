package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.bridge.internal.TextSettings;
import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.spring.spi.FileSetting;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Reads the current values of the {@code gossip.discovery.bridge} properties from the environment.
 */
final class BridgeProperties {
    static final String PREFIX = "gossip.discovery.bridge.";

    private static final ConfigurationPropertyName ROOT =
            ConfigurationPropertyName.of("gossip.discovery.bridge");
    private static final List<String> LISTS = List.of("open", "copy-from", "no-probe");

    private final Environment environment;

    BridgeProperties(Environment environment) {
        this.environment = environment;
    }

    TextSettings settings() {
        Binder binder = Binder.get(environment);
        return new TextSettings(
                name ->
                        LISTS.contains(name)
                                ? list(binder, PREFIX + name)
                                : text(binder, PREFIX + name));
    }

    /** Returns the value of a property, or an empty string. A file's location becomes a path. */
    static String text(Binder binder, String name) {
        String value = binder.bind(name, String.class).orElseGet(() -> "");
        boolean isFile = name.endsWith("-file") || name.contains(".tls-");
        return isFile ? FileSetting.toPath(name, value) : value;
    }

    /** Returns the items of a list property, separated by commas. */
    static String list(Binder binder, String name) {
        return String.join(
                ",", binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of));
    }

    /**
     * Returns a property under {@code gossip.discovery.bridge} that is set but not recognized, if
     * there is one. Environment variables are not checked, because Kubernetes generates variables
     * from service names, which could match the prefix by accident.
     */
    Optional<ConfigurationPropertyName> unknown() {
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .filter(new UnboundElementsSourceFilter()::apply)
                .flatMap(source -> names(source).stream())
                .filter(name -> TextSettings.NAMES.stream().noneMatch(known -> is(name, known)))
                .findFirst();
    }

    private static List<ConfigurationPropertyName> names(ConfigurationPropertySource source) {
        return source instanceof IterableConfigurationPropertySource all
                ? all.stream().filter(ROOT::isAncestorOf).toList()
                : List.of();
    }

    private static boolean is(ConfigurationPropertyName name, String known) {
        ConfigurationPropertyName full = ROOT.append(known);
        return full.equals(name)
                || LISTS.contains(known) && full.isParentOf(name) && name.isLastElementIndexed();
    }

    /**
     * Throws if an unknown bridge property is set, so that a typo cannot leave a port without TLS
     * or tokens.
     */
    void check() {
        Optional<ConfigurationPropertyName> unknown = unknown();
        if (unknown.isPresent()) {
            throw new BridgeSettingException(
                    "%s is no setting. Those of %s are: %s."
                            .formatted(unknown.get(), ROOT, String.join(", ", TextSettings.NAMES)));
        }
    }
}
