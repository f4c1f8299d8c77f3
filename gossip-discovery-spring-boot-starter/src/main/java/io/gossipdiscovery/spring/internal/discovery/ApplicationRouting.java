package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.routing.CallHistory;
import io.gossipdiscovery.routing.Router;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;

/**
 * The routing of one application. The load balancer, the events and the actuator share it, so they
 * cannot disagree.
 *
 * @param client lists instances. It has the filters of the application
 * @param history what the load balancer has learned from its calls
 * @param router decides who gets a call. It has the filters and the history
 */
public record ApplicationRouting(GossipDiscoveryClient client, CallHistory history, Router router) {
    public ApplicationRouting(GossipDiscoveryClient client, CallHistory history) {
        this(client, history, client.router().withCallHistory(history));
    }
}
