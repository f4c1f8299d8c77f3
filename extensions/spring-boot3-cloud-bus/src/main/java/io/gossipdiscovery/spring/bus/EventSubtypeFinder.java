package io.gossipdiscovery.spring.bus;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/**
 * Finds the subtypes of {@link RemoteApplicationEvent} that are registered with the application's
 * Jackson 2 {@link ObjectMapper}.
 */
final class EventSubtypeFinder {
    private EventSubtypeFinder() {}

    static List<Class<?>> find(BeanFactory beans) {
        // Fall back to a default mapper if the application has several mappers, or none.
        DeserializationConfig config = beans.getBeanProvider(ObjectMapper.class)
                .getIfUnique(ObjectMapper::new)
                .getDeserializationConfig();
        AnnotatedClass base =
                config.introspectClassAnnotations(RemoteApplicationEvent.class).getClassInfo();
        return config.getSubtypeResolver().collectAndResolveSubtypesByTypeId(config, base).stream()
                .<Class<?>>map(NamedType::getType)
                .toList();
    }
}
