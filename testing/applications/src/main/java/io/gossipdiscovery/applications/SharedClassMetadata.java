package io.gossipdiscovery.applications;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.io.Resource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;

/**
 * Lets the applications of a JVM share the class files that Spring has parsed. Otherwise, each start would find, unpack and
 * parse those of all auto-configurations again. Conditions are still evaluated for each application.
 */
public final class SharedClassMetadata
        implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {
    /** Spring Boot creates its own bean of this name only if there is none. */
    private static final String BEAN = "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private static final ClassLoader LOADER = SharedClassMetadata.class.getClassLoader();

    private static final MetadataReaderFactory READERS = new SimpleMetadataReaderFactory(LOADER) {
        private final Map<Resource, MetadataReader> parsed = new ConcurrentHashMap<>();

        @Override
        public MetadataReader getMetadataReader(Resource classFile) throws IOException {
            MetadataReader reader = parsed.get(classFile);
            if (reader == null) {
                reader = super.getMetadataReader(classFile);
                parsed.put(classFile, reader);
            }
            return reader;
        }
    };

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        // A test with a class loader of its own may hide classes.
        if (context.getClassLoader() == LOADER
                && context instanceof GenericApplicationContext beans
                && !beans.containsBeanDefinition(BEAN)) {
            beans.registerBean(BEAN, MetadataReaderFactory.class, () -> READERS);
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
