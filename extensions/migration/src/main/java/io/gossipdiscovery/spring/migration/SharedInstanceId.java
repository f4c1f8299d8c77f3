package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.serviceregistry.RegistrationCustomizer;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Puts the same random id into this application's metadata in gossip and in the other registry.
 * Callers recognize an instance by it. The address would not do: one registry may have a host name
 * and the other an IP address, and the next process may get the same address.
 */
final class SharedInstanceId implements RegistrationCustomizer {

    /** The name of the property source that holds the id. */
    private static final String SOURCE = "gossipId";

    /** The shared id, or null unless the application also registers with another registry. */
    private final @Nullable String id;

    SharedInstanceId(ConfigurableEnvironment environment) {
        PropertySource<?> source = environment.getPropertySources().get(SOURCE);
        this.id = source == null
                ? null
                : Arrays.stream(KnownRegistry.values())
                        .filter(registry -> registry.registers(environment))
                        .map(registry -> (String) source.getProperty(propertyOf(registry)))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    @Override
    public Instance customize(Instance instance) {
        return id == null ? instance : instance.withMetadata(RegistryMerger.ID_KEY, id);
    }

    /** Returns the id of an instance, or null if it has none. */
    static @Nullable String of(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata == null ? null : metadata.get(RegistryMerger.ID_KEY);
    }

    static @Nullable String of(Instance instance) {
        return instance.metadata().get(RegistryMerger.ID_KEY);
    }

    private static String propertyOf(KnownRegistry registry) {
        return registry.metadataPrefix + "." + RegistryMerger.ID_KEY;
    }

    /**
     * Generates the random instance id, and adds it to the metadata properties of the other
     * registry, such as Eureka, before that registry's client reads them.
     *
     * <p>This is a listener rather than an environment post-processor or an initializer. Spring
     * Cloud runs those again at each refresh, which would change the id.
     */
    static final class Generator implements ApplicationListener<ApplicationPreparedEvent> {

        @Override
        public void onApplicationEvent(ApplicationPreparedEvent event) {
            ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
            // Skip Spring Cloud's bootstrap context, whose id would be copied into the application,
            // and applications with discovery turned off.
            if (environment.getPropertySources().contains("bootstrap")
                    || !KnownRegistry.isOn(environment, "gossip.discovery.enabled")
                    || !KnownRegistry.isOn(environment, "spring.cloud.discovery.enabled")) {
                return;
            }
            String id = UUID.randomUUID().toString().substring(0, 18);
            Map<String, Object> settings = new HashMap<>();
            for (KnownRegistry registry : KnownRegistry.values()) {
                if (registry.isUsed(environment)) {
                    settings.put(propertyOf(registry), id);
                }
            }
            if (!settings.isEmpty()) {
                environment.getPropertySources().addLast(new MapPropertySource(SOURCE, settings));
            }
        }
    }
}
