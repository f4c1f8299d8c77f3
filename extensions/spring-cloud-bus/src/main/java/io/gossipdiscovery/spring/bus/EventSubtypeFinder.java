package io.gossipdiscovery.spring.bus;

import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Finds the bus event classes that are registered as subtypes with the application's Jackson 3
 * {@link JsonMapper}.
 */
final class EventSubtypeFinder {
    private EventSubtypeFinder() {}

    static List<Class<?>> find(BeanFactory beans) {
        DeserializationConfig config = beans.getBean(JsonMapper.class).deserializationConfig();
        AnnotatedClass base = config.classIntrospectorInstance()
                .introspectClassAnnotations(config.constructType(RemoteApplicationEvent.class));
        return config.getSubtypeResolver().collectAndResolveSubtypesByTypeId(config, base).stream()
                .<Class<?>>map(NamedType::getType)
                .toList();
    }
}
