package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.bridge.internal.TextSettings;
import io.gossipdiscovery.spring.spi.FileProperty;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import java.util.List;

/**
 * Reads the current values of the {@code gossip.discovery.bridge} properties from the environment.
 */
public final class BridgeProperties {
    static final String PREFIX = "gossip.discovery.bridge.";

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
    public static String text(Binder binder, String name) {
        String value = binder.bind(name, String.class).orElseGet(() -> "");
        boolean isFile = name.endsWith("-file") || name.contains(".tls-");
        return isFile ? FileProperty.toPath(name, value) : value;
    }

    /** Returns the items of a list property, separated by commas. */
    public static String list(Binder binder, String name) {
        return String.join(
                ",", binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of));
    }
}
