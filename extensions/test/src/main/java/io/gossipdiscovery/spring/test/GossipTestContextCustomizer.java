package io.gossipdiscovery.spring.test;

import io.gossipdiscovery.spring.internal.node.NodeStarter;
import io.gossipdiscovery.spring.internal.properties.TestIsolation;
import io.gossipdiscovery.test.GossipTestCluster;
import io.gossipdiscovery.test.internal.MemoryCluster;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/** Adds a cluster in memory to a test context, and lets the application's node join it. */
record GossipTestContextCustomizer(ClusterSpec spec) implements ContextCustomizer {
    private static final String PREFIX = "gossip.discovery.";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        sources.addFirst(new MapPropertySource(TestIsolation.MEMORY_CLUSTER_SOURCE, requiredSettings()));
        sources.addLast(new MapPropertySource("gossipTestDefaults", defaultSettings()));
        BeanDefinitionRegistry registry = (BeanDefinitionRegistry) context.getBeanFactory();
        MemoryNetwork network = new MemoryNetwork();
        add(registry, NodeStarter.class, () -> network::start);
        add(registry, TestClusterLifecycle.class, () -> new TestClusterLifecycle(spec, network, context));
        add(
                registry,
                GossipTestCluster.class,
                () -> context.getBean(TestClusterLifecycle.class).cluster());
    }

    private static <T> void add(BeanDefinitionRegistry registry, Class<T> type, Supplier<T> bean) {
        RootBeanDefinition definition = new RootBeanDefinition(type, bean);
        definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        // Exclude the bean from AOT code generation. This customizer also runs in AOT mode, and
        // registers the bean itself.
        definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        registry.registerBeanDefinition(type.getName(), definition);
    }

    /**
     * Returns the properties that override the application's address, key and seeds, so that it
     * joins the test cluster.
     */
    private Map<String, Object> requiredSettings() {
        Map<String, Object> settings = TestIsolation.onLoopback();
        settings.put(PREFIX + "enabled", true);
        settings.put(PREFIX + "mode", "member"); // a client would need sockets
        settings.put(PREFIX + "seeds", String.join(",", MemoryCluster.seeds(spec.nodes())));
        if (spec.nodes() == 0) { // there is no other node to wait for
            settings.put(PREFIX + "join.required", false);
            settings.put(PREFIX + "join.timeout", "0s");
        }
        return settings;
    }

    /** Returns properties that make tests faster, unless the application sets them. */
    private static Map<String, Object> defaultSettings() {
        return Map.of(
                PREFIX + "suspicion.minimum", "500ms",
                PREFIX + "shutdown.drain", "100ms");
    }
}
