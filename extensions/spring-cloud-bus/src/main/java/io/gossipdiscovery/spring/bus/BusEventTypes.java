package io.gossipdiscovery.spring.bus;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds the types of events that an application has made known to Spring Cloud Bus. */
final class BusEventTypes {
    /**
     * The name of Spring Cloud Bus's JSON converter bean. {@code RemoteApplicationEventScan} stores
     * the packages to scan in the definition of that bean.
     */
    private static final String CONVERTER = "busJsonConverter";

    private BusEventTypes() {}

    /**
     * Returns the events of Spring Cloud Bus itself, those that {@code RemoteApplicationEventScan}
     * finds, and those that are registered as subtypes with the application's mapper.
     */
    static Set<Class<?>> find(ConfigurableListableBeanFactory beans) {
        Set<Class<?>> types = new LinkedHashSet<>();
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.setResourceLoader(new DefaultResourceLoader(beans.getBeanClassLoader()));
        scanner.addIncludeFilter(new AssignableTypeFilter(RemoteApplicationEvent.class));
        for (String name : packages(beans)) {
            for (BeanDefinition found : scanner.findCandidateComponents(name)) {
                types.add(ClassUtils.resolveClassName(
                        Objects.requireNonNull(found.getBeanClassName()), beans.getBeanClassLoader()));
            }
        }
        types.addAll(EventSubtypeFinder.find(beans));
        return types;
    }

    private static List<String> packages(ConfigurableListableBeanFactory beans) {
        List<String> packages = new ArrayList<>(List.of(RemoteApplicationEvent.class.getPackageName()));
        if (beans.containsBeanDefinition(CONVERTER)
                && beans.getBeanDefinition(CONVERTER).getPropertyValues().get("packagesToScan")
                        instanceof String[] scanned) {
            packages.addAll(List.of(scanned));
        }
        return packages;
    }
}
