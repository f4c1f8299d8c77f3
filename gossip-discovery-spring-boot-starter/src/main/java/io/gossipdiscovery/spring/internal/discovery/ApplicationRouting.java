package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.routing.Balancer;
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
 * @param balancer chooses among the instances of a route, and knows how they have answered
 */
public record ApplicationRouting(
        GossipDiscoveryClient client, CallHistory history, Router router, Balancer balancer) {
    public ApplicationRouting(
            GossipDiscoveryClient client, CallHistory history, Balancer balancer) {
        this(client, history, client.router().withCallHistory(history), balancer);
    }
}
