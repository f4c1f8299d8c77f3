package io.gossipdiscovery.spring.bus;

import io.gossipdiscovery.messaging.EventQueue;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/**
 * Sends the events of Spring Cloud Bus to all members, as JSON, and receives theirs.
 *
 * <p>Received events are deserialized only to types that Spring Cloud Bus knows, such as its
 * built-in events and those that {@code RemoteApplicationEventScan} finds.
 *
 * @param node the node that sends and receives the events, or null to keep them within this
 *     application
 * @param destination the gossip event name under which bus events are published
 * @param consumer receives all bus events, including those of this application
 */
record GossipBusBridge(
        @Nullable GossipNode node, String destination, BusEventCodec codec, Consumer<RemoteApplicationEvent> consumer)
        implements BusBridge, AopInfrastructureBean {
    private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

    @Override
    public void send(RemoteApplicationEvent event) {
        if (node != null) {
            node.discovery().messaging().publish(destination, codec.write(event));
        }
    }

    /**
     * Subscribes to the bus events of all members. Handling one may take a long time, for example
     * for a context refresh.
     */
    List<Subscription> subscribe(Messaging messaging) {
        EventQueue queue = messaging.newEventQueue("bus");
        queue.subscribe(destination, this::receive);
        queue.onEventsLost(GossipBusBridge::warn);
        return List.of(queue);
    }

    private static void warn(EventsLost lost) {
        log.warn(
                "This application may have missed events of {}. If they changed the configuration,"
                        + " call /actuator/busrefresh again",
                lost.concernsAllPublishers() ? "any other application" : lost.publisher());
    }

    private void receive(UserEvent received) {
        RemoteApplicationEvent event = codec.read(received.payload());
        if (event != null) {
            consumer.accept(event);
        }
    }
}
