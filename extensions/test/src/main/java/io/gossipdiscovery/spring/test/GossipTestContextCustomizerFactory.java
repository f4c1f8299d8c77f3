package io.gossipdiscovery.spring.test;

import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;

import java.util.List;

/**
 * Reads {@link GossipTest} from a test class, its superclasses and enclosing classes. Without the
 * annotation, the application gets an empty cluster, so that tests do not find each other.
 */
final class GossipTestContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configuration) {
        ClusterSpec spec = ClusterSpec.of(testClass);
        return spec == null
                ? new IsolationContextCustomizer()
                : new GossipTestContextCustomizer(spec);
    }
}
