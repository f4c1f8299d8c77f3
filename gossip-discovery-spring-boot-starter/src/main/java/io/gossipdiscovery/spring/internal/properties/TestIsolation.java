package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Keeps each test in its own cluster, so that tests do not join other applications. A test can opt
 * out by {@linkplain #clusterOfTest setting a cluster name}, in which case the application's
 * properties are kept.
 */
public final class TestIsolation implements EnvironmentPostProcessor, Ordered {
    /** Property that Spring Boot sets in the environment of every {@code @SpringBootTest}. */
    static final String SPRING_BOOT_TEST = "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

    /** Name of the property source that connects a test to a cluster in memory. */
    public static final String MEMORY_CLUSTER_SOURCE = "gossipTest";

    /**
     * Names of the property sources that hold a test's inlined properties, its dynamic properties,
     * its arguments, and the properties of a context runner.
     */
    private static final Set<String> SOURCES_OF_TEST =
            Set.of("Inlined Test Properties", "Dynamic Test Properties", "commandLineArgs", "test");

    private static final String ISOLATING_SOURCE = "gossipDiscoveryTestIsolation";
    private static final String CLUSTER = PREFIX + ".cluster";
    private static final String SEEDS = PREFIX + ".seeds";
    private static final String SERVICE_NAME = PREFIX + ".service-name";
    private static final String BIND_PORT = PREFIX + ".bind.port";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.getProperty(SPRING_BOOT_TEST, Boolean.class, false)) {
            isolate(environment);
        }
    }

    /**
     * Keeps the application context from joining other clusters if Spring's test support is
     * starting it on this thread. This covers tests that use no {@code SpringApplication}, such as
     * those with {@code @SpringJUnitConfig} or an {@code ApplicationContextRunner}. It also
     * overrides property sources that were added late, such as those of Spring Cloud's bootstrap
     * context.
     */
    public static void isolateIfInTest(ConfigurableEnvironment environment) {
        if (isInTest()) {
            isolate(environment);
        }
    }

    /**
     * Returns whether Spring's test support has called the current code. Spring offers no other sign of every kind of
     * test, and Spring Boot's DevTools inspect the stack in the same way.
     */
    public static boolean isInTest() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getClassName).anyMatch(TestIsolation::isTestSupport));
    }

    private static boolean isTestSupport(String className) {
        return className.startsWith("org.springframework.test.context.")
                || className.startsWith("org.springframework.boot.test.context.");
    }

    /**
     * Keeps a test from joining other clusters, by giving it a random cluster name and no seeds. A
     * test that sets its own cluster name keeps its explicit properties.
     */
    public static void isolate(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        if (!isSet(environment, "spring.application.name") && !isSet(environment, SERVICE_NAME)) {
            sources.addLast(new MapPropertySource("gossipDiscoveryTestName", Map.of(SERVICE_NAME, "application")));
        }
        if (sources.contains(MEMORY_CLUSTER_SOURCE)) {
            return;
        }
        Object cluster = clusterOfTest(environment);
        if (cluster == null) {
            Map<String, Object> settings = onLoopback();
            settings.put(CLUSTER, "test-" + UUID.randomUUID());
            settings.put(SEEDS, "");
            settings.put(PREFIX + ".join.required", false);
            settings.put(PREFIX + ".join.timeout", "0s");
            sources.addFirst(new MapPropertySource(ISOLATING_SOURCE, settings));
            return;
        }
        sources.addFirst(new MapPropertySource("gossipDiscoveryTestCluster", Map.of(CLUSTER, cluster)));
        if (!isSet(environment, SEEDS)) {
            Map<String, Object> defaults = Map.of(SEEDS, "", BIND_PORT, 0);
            sources.addLast(new MapPropertySource("gossipDiscoveryTestDefaults", defaults));
        }
    }

    /**
     * Returns the cluster that a test names itself, for example in the properties of {@code
     * SpringBootTest}, or null. A name from any other source, such as a file, an environment
     * variable or a configuration server, does not count, because it is usually that of the
     * deployed cluster.
     */
    public static @Nullable Object clusterOfTest(ConfigurableEnvironment environment) {
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (SOURCES_OF_TEST.contains(source.getName()) && source.containsProperty(CLUSTER)) {
                return source.getProperty(CLUSTER);
            }
        }
        return null;
    }

    /** Returns whether the environment belongs to a test that was given its own cluster. */
    static boolean isIsolated(Environment environment) {
        return environment instanceof ConfigurableEnvironment configurable
                && configurable.getPropertySources().contains(ISOLATING_SOURCE);
    }

    /** Returns properties for a node that other machines cannot reach, so it needs no key. */
    public static Map<String, Object> onLoopback() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(PREFIX + ".bind.address", "127.0.0.1");
        settings.put(BIND_PORT, 0);
        settings.put(PREFIX + ".advertise.address", "");
        settings.put(PREFIX + ".advertise.port", 0);
        settings.put(PREFIX + ".join.ready-seeds", "");
        settings.put(PREFIX + ".registration.health-check-path", ""); // a test may have no server, or other ports
        settings.put(PREFIX + ".security.mode", "none"); // so that a test creates no key in the user's home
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
        return Binder.get(environment)
                .bind(property, Bindable.listOf(String.class))
                .isBound();
    }
}
