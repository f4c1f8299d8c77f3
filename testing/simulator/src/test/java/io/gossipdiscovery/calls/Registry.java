package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.Deployment.Layout;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoints of a {@link Deployment}, and the selection that the production router makes of
 * them.
 */
final class Registry {
    private static final String SERVICE = "orders";

    private final Map<String, Endpoint> byHost = new LinkedHashMap<>();

    Registry(Deployment deployment) {
        Layout layout = deployment.layout();
        Dice dice = new Dice(-deployment.seed());
        for (int number = 0; number < layout.listed() + layout.standbys(); number++) {
            Target target = new Target(SERVICE + "-" + number, 8080);
            int zone = number % layout.zones();
            int version = dice.chance(0.3) ? 2 : 1;
            int weight = dice.whole(1, 4);
            byHost.put(target.host(), new Endpoint(target, number, zone, number < layout.listed(), version, weight));
        }
    }

    Collection<Endpoint> endpoints() {
        return byHost.values();
    }

    Endpoint endpointOf(Instance instance) {
        return byHost.get(instance.host());
    }

    Selection select() {
        List<Member> members = new ArrayList<>();
        members.add(member(1000, List.of()));
        endpoints().forEach(it -> members.add(member(it.number(), List.of(instanceOf(it)))));
        return Router.create().select(new CatalogKeeper().update(members, 0), SERVICE);
    }

    private static Instance instanceOf(Endpoint endpoint) {
        Target target = endpoint.target();
        return Instance.of(SERVICE, target.host(), target.host(), target.port());
    }

    private static Member member(int number, List<Instance> instances) {
        NodeId id = new NodeId(Address.v4(0x0a000001 + number, 7946), 1);
        return new Member(
                id,
                MemberStatus.ALIVE,
                1,
                Optional.of(NodeMetadata.first(Map.of()).next(instances)));
    }
}
