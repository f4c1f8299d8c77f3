package io.gossipdiscovery.spring.bus;

import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.spring.internal.events.EventJson;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.core.env.Environment;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts bus events to and from JSON, independently of the application's Jackson settings. It
 * drops received events that are invalid or not allowed, and logs each reason once. Thread-safe.
 *
 * <p>Spring Cloud Bus trusts every event, because a message broker requires a login. With gossip,
 * any member can send events, so events that set properties or stop the application must be enabled
 * explicitly.
 */
final class BusEventCodec {
    /**
     * The event types that can change this application's properties or shut it down. Each maps to
     * the Spring Cloud Bus property that must be true before such events are accepted.
     */
    private static final Map<Class<?>, String> SWITCHES = Map.of(
            EnvironmentChangeRemoteApplicationEvent.class, "spring.cloud.bus.env.enabled",
            ShutdownRemoteApplicationEvent.class, "spring.cloud.bus.shutdown.enabled");

    private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

    private final JsonMapper json;
    private final ServiceMatcher self;

    /**
     * The event types that this application rejects, each with the property that would allow it.
     * The properties are read only at startup, so that an event that changes properties cannot
     * unlock further types.
     */
    private final Map<Class<?>, String> forbidden = new HashMap<>(SWITCHES);

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * Creates a codec.
     *
     * @param types the event classes to which received JSON may be deserialized
     */
    BusEventCodec(Collection<Class<?>> types, ServiceMatcher self, Environment environment) {
        this.self = self;
        json = EventJson.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .addMixIn(RemoteApplicationEvent.class, EventMixins.Event.class)
                .addMixIn(AckRemoteApplicationEvent.class, EventMixins.Acknowledgement.class)
                .registerSubtypes(types)
                .build();
        forbidden.values().removeIf(property -> environment.getProperty(property, Boolean.class, false));
    }

    byte[] write(RemoteApplicationEvent event) {
        try {
            return json.writeValueAsBytes(event);
        } catch (Exception e) {
            // Exception is caught because this code is also compiled against Jackson 2, whose
            // exceptions are checked.
            throw new IllegalArgumentException("Cannot write JSON: " + e.getMessage(), e);
        }
    }

    /** Decodes a received event. Returns null if it is invalid or its type is not allowed. */
    @Nullable
    RemoteApplicationEvent read(byte[] payload) {
        if (!isWellFormed(payload)) {
            return drop("is not valid");
        }
        RemoteApplicationEvent event;
        try {
            event = json.readValue(payload, RemoteApplicationEvent.class);
        } catch (InvalidTypeIdException e) {
            return new UnknownRemoteApplicationEvent(new Object(), TextSanitizer.of(e.getTypeId()), payload);
        } catch (Exception e) {
            return drop("does not fit the class of its type in this application");
        }
        for (Map.Entry<Class<?>, String> entry : forbidden.entrySet()) {
            if (entry.getKey().isInstance(event)) {
                if (self.isFromSelf(event) || !self.isForSelf(event)) {
                    // The event comes from this application or is addressed to another one. It
                    // would be ignored anyway, so drop it without a warning.
                    return null;
                }
                return drop("is of the type "
                        + entry.getKey().getSimpleName()
                        + ". To accept it from every member, set "
                        + entry.getValue()
                        + " to true");
            }
        }
        return event;
    }

    /** Checks the fields that all events have, because Spring Cloud Bus logs them unescaped. */
    private boolean isWellFormed(byte[] payload) {
        try {
            return json.readValue(payload, Object.class) instanceof Map<?, ?> event
                    && (!event.containsKey("timestamp") || event.get("timestamp") instanceof Number)
                    && Stream.of("id", "originService", "destinationService")
                            .map(event::get)
                            .allMatch(BusEventCodec::isPrintable);
        } catch (Exception e) {
            return false;
        }
    }

    private static boolean isPrintable(@Nullable Object field) {
        return !(field instanceof String text) || TextSanitizer.isPrintable(text);
    }

    private @Nullable RemoteApplicationEvent drop(String reason) {
        if (logged.add(reason)) {
            log.warn("Ignored an event of Spring Cloud Bus that {}. Further cases are not logged", reason);
        }
        return null;
    }
}
