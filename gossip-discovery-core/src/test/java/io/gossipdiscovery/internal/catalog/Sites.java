package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.swim.TestNode;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The catalog of one node in the site eu, which fails over to us and then to ap. */
public final class Sites {
    private final Map<NodeId, Member> members = new LinkedHashMap<>();
    private final CatalogKeeper keeper = new CatalogKeeper();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    public Sites(int self) {
        run(self);
    }

    public CatalogSnapshot catalog() {
        return catalog;
    }

    public static SiteLink link(String site, SiteLink.State state) {
        String problem = state == SiteLink.State.DISCONNECTED ? site + " does not answer" : "";
        int order = site.equals("us") ? 0 : 1;
        return new SiteLink("eu", site, order, state, Instant.EPOCH, Duration.ofMillis(80), problem);
    }

    /** Returns instances of orders in another site, to which the service fails over. */
    public static List<Instance> imports(String site, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> Instance.of("orders", "orders-" + i, site + "-" + i, 8080))
                .map(it -> it.withRemote(new Instance.Remote(site, true, true, 0)))
                .toList();
    }

    public void run(int node, Instance... instances) {
        set(node, List.of(instances), List.of(), List.of());
    }

    public void register(int node, List<Instance> imports, SiteLink... links) {
        List<ExternalInstance> external = new ArrayList<>();
        imports.forEach(it -> external.add(new ExternalInstance(it, ExternalState.ELSEWHERE, 1, false)));
        set(node, List.of(), external, List.of(links));
    }

    public void setStatus(int node, MemberStatus status) {
        Member member = members.get(TestNode.nodeId(node, 1));
        set(new Member(member.id(), status, 1, member.metadata()));
    }

    private void set(int node, List<Instance> own, List<ExternalInstance> external, List<SiteLink> links) {
        var metadata = new NodeMetadata(1, new TreeMap<>(), own, external, links);
        set(new Member(TestNode.nodeId(node, 1), MemberStatus.ALIVE, 1, Optional.of(metadata)));
    }

    private void set(Member member) {
        members.put(member.id(), member);
        keeper.update(List.copyOf(members.values()), 0);
        catalog = keeper.catalog();
    }
}
