package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BalancedSelectionTest {
    @Test
    void theSelectionShowsWhichInstancesALoadBalancerHasEjected() {
        Instance ejected = Instance.of("cart", "cart-1", "10.0.0.1", 1);
        Instance called = Instance.of("cart", "cart-2", "10.0.0.1", 2);
        NodeMetadata metadata = NodeMetadata.first(Map.of()).next(List.of(ejected, called));
        Member member =
                new Member(new NodeId(Address.parse("10.0.0.1:7946"), 1), MemberStatus.ALIVE, 1, Optional.of(metadata));
        Selection listed = new CatalogKeeper().update(List.of(member), 0).select("cart");

        Selection balanced = BalancedSelection.of(listed, Set.of(Target.of(ejected)), Set.of(Target.of(called)));

        assertThat(balanced.instances()).containsExactly(called);
        assertThat(balanced.leftOut().values()).containsExactly(InstanceState.EJECTED);
    }
}
