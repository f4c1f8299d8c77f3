package io.gossipdiscovery.spring.bus;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.StdConverter;

/** Additional annotations for events of Spring Cloud Bus. */
final class EventMixins {
    private EventMixins() {}

    /** Makes Jackson use the constructor without parameters, which each event has. */
    @JsonAutoDetect(creatorVisibility = Visibility.NONE)
    abstract static class Event {}

    abstract static class Acknowledgement {
        @JsonDeserialize(converter = EventClassName.class)
        abstract void setEventName(String name);
    }

    /**
     * Sanitizes the event class name in a received acknowledgement, replacing anything but a bus
     * event with {@code UnknownRemoteApplicationEvent}. Spring Cloud Bus loads the named class, so
     * a sender could otherwise run the static initializer of any class.
     */
    static final class EventClassName extends StdConverter<String, String> {
        @Override
        public String convert(String name) {
            try {
                Class<?> type = Class.forName(name, false, RemoteApplicationEvent.class.getClassLoader());
                if (RemoteApplicationEvent.class.isAssignableFrom(type)) {
                    return name;
                }
            } catch (ClassNotFoundException | LinkageError e) {
                // This application lacks the class, so report the event as unknown.
            }
            return UnknownRemoteApplicationEvent.class.getName();
        }
    }
}
