package io.gossipdiscovery.spring.internal.registration;

import static io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties.PREFIX;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Publishes the new metadata after {@code /actuator/refresh} has changed the properties. Warns of
 * changed properties that take effect only at the next start.
 */
public final class PropertiesRefreshListener
        implements ApplicationListener<EnvironmentChangeEvent> {
    private static final ConfigurationPropertyName OURS = ConfigurationPropertyName.of(PREFIX);

    /**
     * Matches the properties that end up in the metadata, which are the only ones that a refresh
     * applies.
     */
    private static final Pattern APPLIED =
            Pattern.compile(
                    "gossip\\.discovery\\.(zone|region|(services\\[\\d+]\\.)?metadata\\b.*)");

    private static final Logger log = LoggerFactory.getLogger(PropertiesRefreshListener.class);

    private final @Nullable GossipAutoServiceRegistration registration;

    /**
     * Creates the listener of one context.
     *
     * @param registration null if the application does not register itself
     */
    public PropertiesRefreshListener(@Nullable GossipAutoServiceRegistration registration) {
        this.registration = registration;
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        if (registration != null) {
            // Refresh regardless of which property changed, because our properties may refer to it
            // through a placeholder.
            registration.refresh();
        }
        List<String> ignored =
                event.getKeys().stream()
                        .filter(PropertiesRefreshListener::needsRestart)
                        .sorted()
                        .toList();
        if (!ignored.isEmpty()) {
            log.warn(
                    "These changed properties take effect only when the application starts again: {}",
                    ignored);
        }
    }

    private static boolean needsRestart(String key) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
        return OURS.isAncestorOf(name) && !APPLIED.matcher(name.toString()).matches();
    }
}
