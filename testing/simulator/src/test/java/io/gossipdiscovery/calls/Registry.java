package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.Deployment.Layout;
import io.gossipdiscovery.calls.Deployment.Standby;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The endpoints of a {@link Deployment}, and the selections that the production router makes of
 * them.
 */
final class Registry {
    private static final String SERVICE = "orders";

    private final Layout layout;
    private final Map<String, Endpoint> byHost = new LinkedHashMap<>();

    Registry(Deployment deployment) {
        layout = deployment.layout();
        Dice dice = new Dice(-deployment.seed());
        for (int number = 0; number < layout.local() + layout.unlisted(); number++) {
            add(0, number, 1, dice);
        }
        for (int site = 1; site <= layout.standbys().size(); site++) {
            Standby standby = layout.standbys().get(site - 1);
            int behindEach = standby.hasIngress() ? standby.instances() : 1;
            for (int number = 0; number < standby.instances() / behindEach; number++) {
                add(site, number, behindEach, dice);
            }
        }
    }

    private void add(int site, int number, int instances, Dice dice) {
        Target target = new Target(Endpoint.siteName(site) + "-" + number, 8080);
        int zone = site == 0 ? number % layout.zones() : -1;
        boolean isListed = site > 0 || number < layout.local();
        int version = dice.chance(0.3) ? 2 : 1;
        int weight = dice.whole(1, 4);
        byHost.put(target.host(), new Endpoint(target, site, number, zone, instances, isListed, version, weight));
    }

    Collection<Endpoint> endpoints() {
        return byHost.values();
    }

    Endpoint endpointOf(Instance instance) {
        return byHost.get(instance.host());
    }

    /** Returns the selection of a caller after the last few local instances have left. */
    Selection select(int caller, int departed) {
        List<Member> members = new ArrayList<>();
        members.add(member(1000 + caller, NodeMetadata.first(Map.of())));
        List<ExternalInstance> imports = new ArrayList<>();
        for (Endpoint endpoint : endpoints()) {
            if (!endpoint.isLocal()) {
                imports.add(new ExternalInstance(imported(endpoint), ExternalState.ELSEWHERE, 1, false));
            } else if (!endpoint.isListed() || endpoint.number() < layout.local() - departed) {
                List<Instance> own = List.of(instanceOf(endpoint));
                members.add(
                        member(endpoint.number(), NodeMetadata.first(Map.of()).next(own)));
            }
        }
        members.add(member(999, new NodeMetadata(1, new TreeMap<>(), List.of(), imports, links())));
        return Router.create().select(new CatalogKeeper().update(members, 0), SERVICE);
    }

    private Instance imported(Endpoint endpoint) {
        boolean isIngress = layout.standbys().get(endpoint.site() - 1).hasIngress();
        int behind = isIngress ? endpoint.instances() : 0;
        return instanceOf(endpoint).withRemote(new Instance.Remote(endpoint.siteName(), true, true, behind));
    }

    private List<SiteLink> links() {
        List<SiteLink> links = new ArrayList<>();
        for (int order = 0; order < layout.standbys().size(); order++) {
            links.add(new SiteLink(
                    Endpoint.siteName(0),
                    Endpoint.siteName(order + 1),
                    order,
                    SiteLink.State.LINKED,
                    Instant.EPOCH,
                    Duration.ofMillis(40),
                    ""));
        }
        return links;
    }

    private static Instance instanceOf(Endpoint endpoint) {
        Target target = endpoint.target();
        return Instance.of(SERVICE, target.host(), target.host(), target.port());
    }

    private static Member member(int number, NodeMetadata metadata) {
        NodeId id = new NodeId(Address.v4(0x0a000001 + number, 7946), 1);
        return new Member(id, MemberStatus.ALIVE, 1, Optional.of(metadata));
    }
}
