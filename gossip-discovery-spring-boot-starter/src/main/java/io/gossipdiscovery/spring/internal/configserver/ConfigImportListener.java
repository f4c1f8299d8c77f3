package io.gossipdiscovery.spring.internal.configserver;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.internal.properties.TestIsolation;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.cloud.config.client.ConfigServerConfigDataLocationResolver.PropertyResolver;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider.Function;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Lets {@code spring.config.import=configserver:} find the Config Server through gossip.
 *
 * <p>Another registry, such as Eureka, may register its own Config Server lookup in a bootstrap
 * initializer. To wrap that lookup, this class must run after all bootstrap initializers. That is
 * why it is a listener. It runs before the listener that imports the configuration.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class ConfigImportListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (ClassUtils.isPresent(
                "org.springframework.cloud.config.client.ConfigServerInstanceProvider",
                ConfigImportListener.class.getClassLoader())) {
            WithConfigClient.register(event.getBootstrapContext(), event.getEnvironment());
        }
    }

    private static final class WithConfigClient {
        static void register(ConfigurableBootstrapContext bootstrap, ConfigurableEnvironment environment) {
            var otherRegistry = bootstrap.getRegisteredInstanceSupplier(Function.class);
            bootstrap.register(Function.class, context -> {
                Function other = otherRegistry == null ? null : otherRegistry.get(context);
                return create(bootstrap, environment, other == null ? service -> List.of() : other);
            });
        }

        private static Function create(
                ConfigurableBootstrapContext bootstrap, ConfigurableEnvironment environment, Function other) {
            PropertyResolver settings = Objects.requireNonNull(bootstrap.get(PropertyResolver.class));
            // Skip gossip in a test that does not set a cluster name of its own, so that the test
            // does not contact a real cluster. TestIsolation normally prevents that, but it runs
            // only after the Config Server has been looked up.
            boolean isIsolated = TestIsolation.isInTest() && TestIsolation.clusterOfTest(environment) == null;
            boolean isAbsent = !settings.get(PREFIX + ".enabled", Boolean.class, true)
                    && settings.get(FallbackTemplate.PROPERTY, String.class, "").isBlank();
            if (isIsolated || isAbsent || !settings.get("spring.cloud.discovery.enabled", Boolean.class, true)) {
                return other;
            }
            ConfigServerLookup lookUp = new ConfigServerLookup(
                    () -> settings.resolveOrCreateConfigurationProperties(PREFIX, GossipDiscoveryProperties.class),
                    other::apply);
            bootstrap.addCloseListener(closed -> closed.getApplicationContext().addApplicationListener(lookUp));
            return lookUp;
        }
    }
}
