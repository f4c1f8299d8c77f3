package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.StringUtils;

/**
 * Adds default values for properties of Spring Cloud LoadBalancer.
 *
 * <ul>
 *   <li>Its cache is off, because it would return stopped instances for up to 35 seconds.
 *   <li>Its health checks fetch the instances again, because they would otherwise keep their first list for ever.
 *   <li>If only one of {@code gossip.discovery.zone} and {@code spring.cloud.loadbalancer.zone} is
 *       set, the other one gets its value.
 * </ul>
 */
public final class LoadBalancerDefaults implements EnvironmentPostProcessor, Ordered {
    private static final String SOURCE = "gossipLoadBalancerDefaults";
    private static final Duration DEFAULT_CACHE_TIME = Duration.ofSeconds(35);

    static final String CACHE = "spring.cloud.loadbalancer.cache.enabled";
    static final String CALLER_ZONE = "spring.cloud.loadbalancer.zone";
    static final String OWN_ZONE = GossipDiscoveryProperties.PREFIX + ".zone";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!isTrue(environment, "gossip.discovery.enabled")
                || !isTrue(environment, "spring.cloud.discovery.enabled")) {
            return;
        }
        Map<String, Object> defaults = new HashMap<>();
        defaults.put(CACHE, false);
        defaults.put("spring.cloud.loadbalancer.health-check.refetch-instances", true);

        copy(environment, OWN_ZONE, CALLER_ZONE, defaults);
        copy(environment, CALLER_ZONE, OWN_ZONE, defaults);
        environment.getPropertySources().addLast(new MapPropertySource(SOURCE, defaults));
        // Instances announce a trimmed zone, with which Spring compares the caller's.
        String zone = environment.getProperty(CALLER_ZONE, "");
        if (!zone.equals(Limits.trim(zone))) {
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("gossipTrimmedZone", Map.of(CALLER_ZONE, Limits.trim(zone))));
        }
    }

    /**
     * Returns the time to live that Spring Cloud LoadBalancer's cache would have if this class had
     * not disabled it. Returns zero if the application disables that cache explicitly.
     */
    public static Duration replacedCacheTime(Environment environment) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(CACHE);
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getConfigurationProperty(name) != null) {
                boolean isOurs = source.getUnderlyingSource() instanceof PropertySource<?> it
                        && it.getName().equals(SOURCE);
                return isOurs || isTrue(environment, CACHE)
                        ? Binder.get(environment)
                                .bind("spring.cloud.loadbalancer.cache.ttl", Duration.class)
                                .orElse(DEFAULT_CACHE_TIME)
                        : Duration.ZERO;
            }
        }
        return Duration.ZERO;
    }

    private static boolean isTrue(Environment environment, String property) {
        return environment.getProperty(property, Boolean.class, true);
    }

    private static void copy(
            ConfigurableEnvironment environment, String from, String to, Map<String, Object> defaults) {
        if (StringUtils.hasText(environment.getProperty(from)) && !StringUtils.hasText(environment.getProperty(to))) {
            defaults.put(to, "${" + from + "}");
        }
    }

    /** Runs after the application's configuration files are loaded. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
