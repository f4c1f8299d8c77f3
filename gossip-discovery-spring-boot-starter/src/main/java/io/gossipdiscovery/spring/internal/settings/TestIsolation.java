package io.gossipdiscovery.spring.internal.settings;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.BoundPropertiesTrackingBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Keeps each test in its own cluster, so that tests do not join other applications. A test can opt
 * out by {@linkplain #namesCluster setting a cluster name}, in which case its explicit settings are
 * kept. Fixed bridge ports and links to real sites are disabled even then.
 */
public final class TestIsolation implements EnvironmentPostProcessor, Ordered {
    /** Property that Spring Boot sets in the environment of every {@code @SpringBootTest}. */
    static final String SPRING_BOOT_TEST =
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

    private static final String ISOLATING_SOURCE = "gossipDiscoveryTestIsolation";
    private static final String CLUSTER = PREFIX + ".cluster";
    private static final String SEEDS = PREFIX + ".seeds";
    private static final String SERVICE_NAME = PREFIX + ".service-name";
    private static final String BIND_PORT = PREFIX + ".bind.port";

    @Override
    public void postProcessEnvironment(
            ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.getProperty(SPRING_BOOT_TEST, Boolean.class, false)) {
            isolate(environment);
        }
    }

    /**
     * Keeps the application context from joining other clusters if Spring's test support is
     * starting it on this thread. This covers tests that use no {@code SpringApplication}, such as
     * those with {@code @SpringJUnitConfig} or an {@code ApplicationContextRunner}.
     */
    public static void isolateIfInTest(ConfigurableEnvironment environment) {
        if (isInTest()) {
            isolate(environment);
        }
    }

    /** Returns whether Spring's test support has called the current code. */
    public static boolean isInTest() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.map(StackWalker.StackFrame::getClassName)
                                        .anyMatch(TestIsolation::isTestSupport));
    }

    private static boolean isTestSupport(String className) {
        return className.startsWith("org.springframework.test.context.")
                || className.startsWith("org.springframework.boot.test.context.");
    }

    /**
     * Keeps a test from joining other clusters, by giving it a random cluster name and no seeds. A
     * test that sets its own cluster name keeps its explicit settings.
     */
    public static void isolate(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        BridgePorts.turnOffFixedOnes(environment);
        LinkSettings.turnOffRealOnes(environment);
        if (!isSet(environment, "spring.application.name") && !isSet(environment, SERVICE_NAME)) {
            sources.addLast(
                    new MapPropertySource(
                            "gossipDiscoveryTestName", Map.of(SERVICE_NAME, "application")));
        }
        if (!namesCluster(Binder.get(environment))) {
            Map<String, Object> settings = onLoopback();
            settings.put(CLUSTER, "test-" + UUID.randomUUID());
            settings.put(SEEDS, "");
            settings.put(PREFIX + ".join.required", false);
            settings.put(PREFIX + ".join.timeout", "0s");
            sources.addFirst(new MapPropertySource(ISOLATING_SOURCE, settings));
        } else if (!isSet(environment, SEEDS)) {
            Map<String, Object> defaults = Map.of(SEEDS, "", BIND_PORT, 0);
            sources.addLast(new MapPropertySource("gossipDiscoveryTestDefaults", defaults));
        }
    }

    /**
     * Returns whether a test asks for a particular cluster, for example in the properties of
     * {@code @SpringBootTest}. A name from a configuration file such as {@code application.yaml}
     * does not count, because it is usually the name of the deployed cluster.
     */
    public static boolean namesCluster(Binder settings) {
        List<ConfigurationProperty> found = new ArrayList<>();
        settings.bind(
                CLUSTER,
                Bindable.of(String.class),
                new BoundPropertiesTrackingBindHandler(found::add));
        return found.stream().anyMatch(it -> !isFromConfigurationFile(it));
    }

    /** Returns whether the environment belongs to a test that was given its own cluster. */
    static boolean isIsolated(Environment environment) {
        return environment instanceof ConfigurableEnvironment configurable
                && configurable.getPropertySources().contains(ISOLATING_SOURCE);
    }

    private static boolean isFromConfigurationFile(ConfigurationProperty property) {
        ConfigurationPropertySource source = property.getSource();
        return source != null
                && source.getUnderlyingSource() instanceof OriginTrackedMapPropertySource;
    }

    /** Returns settings for a node that other machines cannot reach, so it needs no key. */
    public static Map<String, Object> onLoopback() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(PREFIX + ".bind.address", "127.0.0.1");
        settings.put(BIND_PORT, 0);
        settings.put(PREFIX + ".advertise.address", "");
        settings.put(PREFIX + ".advertise.port", 0);
        settings.put(PREFIX + ".join.ready-seeds", "");
        settings.put(PREFIX + ".security.key", "");
        settings.put(PREFIX + ".security.key-file", "");
        return settings;
    }

    /** Runs after Spring Boot has read the configuration files. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    private static boolean isSet(ConfigurableEnvironment environment, String property) {
        return Binder.get(environment).bind(property, Bindable.listOf(String.class)).isBound();
    }
}
