package io.gossipdiscovery.spring.bus;

import io.gossipdiscovery.model.text.Printable;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.core.env.Environment;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.converter.MessageConverter;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Drops received events that Spring Cloud Bus must not get. Logs the first one of each kind.
 * Thread-safe.
 *
 * <p>Spring Cloud Bus trusts each event, because a broker has a login. Here, every member can send
 * events. So an event sets properties or stops the application only if the application allows it.
 */
final class CheckingConverter implements MessageConverter {
    /** Types of events, and the property of Spring Cloud Bus that allows each. */
    private static final Map<Class<?>, String> SWITCHES =
            Map.of(
                    EnvironmentChangeRemoteApplicationEvent.class, "spring.cloud.bus.env.enabled",
                    ShutdownRemoteApplicationEvent.class, "spring.cloud.bus.shutdown.enabled");

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

    private final MessageConverter converter;

    /** Read at the start, so that an event that sets properties cannot allow more. */
    private final Map<Class<?>, String> forbidden = new HashMap<>(SWITCHES);

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    CheckingConverter(MessageConverter converter, Environment environment) {
        this.converter = converter;
        forbidden
                .values()
                .removeIf(property -> environment.getProperty(property, Boolean.class, false));
    }

    @Override
    public @Nullable Object fromMessage(Message<?> message, Class<?> type) {
        if (!isWellFormed((byte[]) message.getPayload())) {
            return drop("is not valid");
        }
        Object event = converter.fromMessage(message, type);
        for (Map.Entry<Class<?>, String> entry : forbidden.entrySet()) {
            if (entry.getKey().isInstance(event)) {
                return drop(
                        "is of the type "
                                + entry.getKey().getSimpleName()
                                + ". To accept it from every member, set "
                                + entry.getValue()
                                + " to true");
            }
        }
        return event;
    }

    @Override
    public @Nullable Message<?> toMessage(Object payload, @Nullable MessageHeaders headers) {
        return converter.toMessage(payload, headers);
    }

    /** Checks the fields that all events have, because Spring Cloud Bus logs them unescaped. */
    private static boolean isWellFormed(byte[] json) {
        try {
            JsonNode event = JSON.readTree(json);
            return event.isObject()
                    && (!event.has("timestamp") || event.get("timestamp").isNumber())
                    && Stream.of("id", "originService", "destinationService")
                            .map(event::path)
                            .allMatch(CheckingConverter::isPrintable);
        } catch (JacksonException e) {
            return false;
        }
    }

    private static boolean isPrintable(JsonNode field) {
        return !field.isString() || Printable.isPrintable(field.stringValue());
    }

    private @Nullable Object drop(String reason) {
        if (logged.add(reason)) {
            log.warn(
                    "Ignored an event of Spring Cloud Bus that {}. Further cases are not logged",
                    reason);
        }
        return null;
    }
}
