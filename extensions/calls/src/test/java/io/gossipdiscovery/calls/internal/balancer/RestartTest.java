package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Rules;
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
import org.junit.jupiter.api.Test;

/** A balancer with the candidates of a real catalog. */
class RestartTest {

    private final CatalogKeeper keeper = new CatalogKeeper();
    private final PriorityBalancer<Instance> balancer = new PriorityBalancer<>(
            "cart", Target::of, () -> 0.5, new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));

    @Test
    void anInstanceIsEjectedUntilItRestarts() {
        update(member(0, 1), member(1, 1));
        balancer.start(cart(0), 0).end(REFUSED, 0);
        balancer.start(cart(0), 0).end(REFUSED, 0);
        assertThat(balancer.snapshot(0).ejections()).containsOnlyKeys(Target.of(cart(0)));

        update(member(0, 2), member(1, 1));

        assertThat(balancer.snapshot(0).ejections()).isEmpty();
        assertThat(balancer.snapshot(0).called()).hasSize(2);
    }

    private void update(Member... members) {
        balancer.update(keeper.update(List.of(members), 0).select("cart").candidates(it -> it), 0);
    }

    private static Member member(int number, long generation) {
        NodeId id = new NodeId(Address.v4(0x0a000001 + number, 7946), generation);
        return new Member(
                id,
                MemberStatus.ALIVE,
                1,
                Optional.of(NodeMetadata.first(Map.of()).next(List.of(cart(number)))));
    }

    private static Instance cart(int number) {
        return Instance.of("cart", "" + number, "10.0.0.9", 8000 + number);
    }
}
