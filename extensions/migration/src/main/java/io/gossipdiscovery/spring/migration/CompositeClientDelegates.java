package io.gossipdiscovery.spring.migration;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.Ordered;

import java.util.List;
import java.util.Optional;

/**
 * The delegates of one of Spring Cloud's composite discovery clients, grouped by role.
 *
 * @param before the clients with statically configured instances that are ordered before all
 *     registries
 * @param others the clients of registries other than gossip. The first that returns instances is
 *     used
 * @param after the remaining clients with statically configured instances
 * @param <C> the blocking or the reactive client type
 */
record CompositeClientDelegates<C extends Ordered>(
        List<C> before, C gossip, List<C> others, List<C> after) {
    /**
     * Sorts the clients of a composite.
     *
     * @param all in the order in which Spring Cloud asks them
     * @return empty unless there is gossip and another registry
     */
    static <C extends Ordered> Optional<CompositeClientDelegates<C>> of(
            List<C> all, Class<?> gossipType, Class<?> fixedType) {
        List<C> before = all.stream().takeWhile(it -> is(fixedType, it)).toList();
        List<C> rest = all.subList(before.size(), all.size());
        List<C> after = rest.stream().filter(it -> is(fixedType, it)).toList();
        List<C> others =
                rest.stream().filter(it -> !is(fixedType, it) && !is(gossipType, it)).toList();
        return rest.stream()
                .filter(it -> is(gossipType, it) && !others.isEmpty())
                .findFirst()
                .map(gossip -> new CompositeClientDelegates<>(before, gossip, others, after));
    }

    private static boolean is(Class<?> type, Object client) {
        return type.isAssignableFrom(AopProxyUtils.ultimateTargetClass(client));
    }

    boolean prefersGossip() {
        return gossip.getOrder() < others.get(0).getOrder();
    }
}
