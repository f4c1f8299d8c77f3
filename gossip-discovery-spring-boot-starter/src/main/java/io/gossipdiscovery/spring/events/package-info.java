/**
 * Events and queries between Spring applications. List the class of each event in {@code
 * gossip.discovery.event-types}, and receive it with an event listener.
 *
 * <pre>{@code
 * GossipEvents events = context.getBean(GossipEvents.class);
 * events.publish(new PriceChanged("shoes"));
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.spring.events;

import org.jspecify.annotations.NullMarked;
