package io.gossipdiscovery.spring.internal.migration;

import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Puts the same random id into this application's metadata in gossip and in the other registry.
 * Callers recognize an instance by it. The address would not do: one registry may have a host name
 * and the other an IP address, and the next process may get the same address.
 */
public final class GossipId implements BeanFactoryPostProcessor {
    /** The key in the metadata. Consul allows no dot. */
    public static final String KEY = "gossip-id";

    private final String id = UUID.randomUUID().toString().substring(0, 18);
    private final ConfigurableEnvironment environment;

    public GossipId(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** Adds the id to the other registry's settings, before its client reads them. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        Map<String, Object> settings = new HashMap<>();
        for (OtherRegistry registry : OtherRegistry.values()) {
            if (registry.isUsed(environment)) {
                settings.put(registry.metadataPrefix + "." + KEY, id);
            }
        }
        if (!settings.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource("gossipId", settings));
        }
    }

    /** Adds the id to an instance, if the application registers in another registry too. */
    public Instance addTo(Instance instance) {
        if (Arrays.stream(OtherRegistry.values()).noneMatch(it -> it.registers(environment))) {
            return instance;
        }
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        metadata.put(KEY, id);
        return instance.withMetadata(metadata);
    }

    /** Returns the id of an instance, or null if it has none. */
    public static @Nullable String of(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata == null ? null : metadata.get(KEY);
    }

    static @Nullable String of(Instance instance) {
        return instance.metadata().get(KEY);
    }
}
