package io.gossipdiscovery.integration;

import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;

/** Lets a node announce what a link node would, without a link. */
final class Sites {
    private Sites() {}

    /**
     * Imports the ingress of another site for failover, and waits until the catalog has it.
     *
     * @param order the position of that site in the order of failover
     */
    static void importIngress(GossipDiscovery node, String site, int order, Instance ingress) {
        Instance imported = ingress.withRemote(new Instance.Remote(site, true, true, 1));
        node.externalInstances()
                .announce(new SiteLink("home", site, order, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
        node.externalInstances().register(imported, ExternalState.ELSEWHERE);
        await().atMost(Http.LIMIT)
                .pollInterval(Duration.ofMillis(2))
                .until(() ->
                        node.select(imported.qualifiedService()).instances().contains(imported));
    }
}
