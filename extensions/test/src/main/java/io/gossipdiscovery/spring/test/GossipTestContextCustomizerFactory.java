package io.gossipdiscovery.spring.test;

import java.util.List;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;

/**
 * Reads {@link GossipTest} from a test class, its superclasses and enclosing classes. Without the
 * annotation, the application under test runs alone in its own cluster, so that it does not
 * discover the applications of other tests.
 */
final class GossipTestContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configuration) {
        ClusterSpec spec = ClusterSpec.of(testClass);
        return spec == null ? new IsolationContextCustomizer() : new GossipTestContextCustomizer(spec);
    }
}
