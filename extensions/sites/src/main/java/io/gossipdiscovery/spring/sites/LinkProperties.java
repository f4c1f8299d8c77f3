package io.gossipdiscovery.spring.sites;

import static io.gossipdiscovery.spring.bridge.BridgeProperties.list;
import static io.gossipdiscovery.spring.bridge.BridgeProperties.text;

import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.sites.internal.link.SiteSettings;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads the current values of the {@code gossip.discovery.sites} properties from the environment.
 */
final class LinkProperties {
    private static final String PREFIX = "gossip.discovery.sites.";
    private static final ConfigurationPropertyName ROOT =
            ConfigurationPropertyName.of("gossip.discovery.sites");
    private static final ConfigurationPropertyName LINKS = ROOT.append("links");
    private static final List<String> LISTS = List.of("url", "export", "import", "failover");

    private final Environment environment;

    LinkProperties(Environment environment) {
        this.environment = environment;
    }

    /** Returns the full Spring property name for a short name such as {@code key-file}. */
    static String property(String setting) {
        return PREFIX + (SiteSettings.LINK_NAMES.contains(setting) ? "links[*]." : "") + setting;
    }

    /** Returns whether links are enabled and at least one link property is present. */
    boolean isSet() {
        return Binder.get(environment).bind(PREFIX + "enabled", Boolean.class).orElseGet(() -> true)
                && SiteSettings.isSet(site(), links());
    }

    /** Returns the properties, or throws a {@link BridgeSettingException}. */
    SiteSettings settings() {
        return SiteSettings.parse(site(), links());
    }

    private Map<String, String> site() {
        Binder binder = Binder.get(environment);
        Map<String, String> site = new HashMap<>();
        SiteSettings.SITE_NAMES.forEach(name -> site.put(name, text(binder, PREFIX + name)));
        return site;
    }

    /**
     * Returns the properties of each link, as a map from property name to value.
     *
     * <p>The highest-priority property source that sets a {@code links[i].site} defines the list,
     * and sources with lower priority are ignored. A profile thus replaces the whole list, as usual
     * in Spring, while an environment variable can still override a single value.
     */
    private List<Map<String, String>> links() {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        Set<Integer> indexes = new TreeSet<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            List<ConfigurationPropertyName> names =
                    names(source).filter(LinkProperties::isInLink).toList();
            sources.add(source);
            names.forEach(name -> indexes.add(Integer.valueOf(index(name))));
            if (names.stream().anyMatch(name -> name.equals(inLink(name, "site")))) {
                break;
            }
        }
        Binder binder = new Binder(sources, new PropertySourcesPlaceholdersResolver(environment));
        List<Map<String, String>> links = new ArrayList<>();
        for (int index : indexes) {
            Map<String, String> link = new HashMap<>();
            for (String name : SiteSettings.LINK_NAMES) {
                String full = LINKS + "[" + index + "]." + name;
                link.put(name, LISTS.contains(name) ? list(binder, full) : text(binder, full));
            }
            links.add(link);
        }
        return links;
    }

    private static Stream<ConfigurationPropertyName> names(ConfigurationPropertySource source) {
        return source instanceof IterableConfigurationPropertySource all
                ? all.stream().filter(ROOT::isAncestorOf)
                : Stream.empty();
    }

    private static boolean isInLink(ConfigurationPropertyName name) {
        return LINKS.isAncestorOf(name) && index(name).matches("\\d{1,4}");
    }

    private static String index(ConfigurationPropertyName name) {
        return name.getElement(LINKS.getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM);
    }

    /**
     * Returns the name of another property of the same link. For example, {@code links[2].url} and
     * {@code site} give {@code links[2].site}.
     */
    private static ConfigurationPropertyName inLink(
            ConfigurationPropertyName name, String setting) {
        return ConfigurationPropertyName.of(LINKS + "[" + index(name) + "]." + setting);
    }
}
