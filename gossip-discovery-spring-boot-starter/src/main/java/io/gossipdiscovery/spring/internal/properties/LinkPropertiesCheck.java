package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.model.SiteLink;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Checks the properties for links to other sites without depending on the sites module, which
 * implements them.
 */
final class LinkPropertiesCheck {
    private static final String PREFIX = GossipDiscoveryProperties.PREFIX + ".sites.";
    private static final String LOOPBACK_URL =
            "https?://(localhost|127\\.0\\.0\\.1|\\[::1])([:/].*)?";

    private LinkPropertiesCheck() {}

    /**
     * Returns the names of the configured properties that make this application link to other
     * sites. The list is empty if links are disabled.
     */
    static List<String> present(Environment environment) {
        Binder binder = Binder.get(environment);
        if (text(binder, "enabled").equalsIgnoreCase("false")) {
            return List.of();
        }
        return List.of("links[0].site", "links[0].key-file", "listen").stream()
                .filter(name -> !text(binder, name).isEmpty())
                .map(name -> PREFIX + name)
                .toList();
    }

    /**
     * Disables the links to other sites, so that a test does not connect to a deployed cluster. The
     * links stay enabled if all their URLs point to loopback and the {@code listen} property is
     * either unset or asks for a random port (0).
     */
    static void turnOffRealOnes(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        if (!present(environment).isEmpty()
                && !(text(binder, "listen").matches("((127\\.0\\.0\\.1:|localhost:)?0)?")
                        && IntStream.range(0, SiteLink.MAX_LINKS)
                                .allMatch(link -> isOnLoopback(binder, link)))) {
            environment
                    .getPropertySources()
                    .addFirst(
                            new MapPropertySource(
                                    "gossipDiscoveryTestLinks", Map.of(PREFIX + "enabled", false)));
        }
    }

    private static boolean isOnLoopback(Binder binder, int link) {
        return binder
                .bind(PREFIX + "links[" + link + "].url", Bindable.listOf(String.class))
                .orElseGet(List::of)
                .stream()
                .allMatch(url -> url.strip().matches(LOOPBACK_URL));
    }

    private static String text(Binder binder, String name) {
        return binder.bind(PREFIX + name, String.class).orElseGet(() -> "").strip();
    }
}
