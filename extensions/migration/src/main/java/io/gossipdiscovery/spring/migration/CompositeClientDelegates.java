package io.gossipdiscovery.spring.migration;

import java.util.List;
import java.util.Optional;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.Ordered;

/**
 * The discovery clients inside Spring Cloud's composite client, split by where their instances come
 * from. The results of gossip and another registry are merged. Spring's simple clients, which read
 * fixed addresses from properties, are asked before or after that merge.
 *
 * @param before the simple clients that are asked before any registry
 * @param others the clients of other registries, such as Eureka. The first non-empty result is
 *     merged with gossip's result
 * @param after the simple clients that are asked only if no instance has been found
 * @param <C> the blocking or the reactive client type
 */
record CompositeClientDelegates<C extends Ordered>(List<C> before, C gossip, List<C> others, List<C> after) {
    /**
     * Splits the clients of a composite discovery client by their type.
     *
     * @param all the clients, in the order in which Spring Cloud asks them
     * @return empty if there is nothing to merge, because the gossip client or another registry's
     *     client is missing
     */
    static <C extends Ordered> Optional<CompositeClientDelegates<C>> of(
            List<C> all, Class<?> gossipType, Class<?> fixedType) {
        List<C> before = all.stream().takeWhile(it -> is(fixedType, it)).toList();
        List<C> rest = all.subList(before.size(), all.size());
        List<C> after = rest.stream().filter(it -> is(fixedType, it)).toList();
        List<C> others = rest.stream()
                .filter(it -> !is(fixedType, it) && !is(gossipType, it))
                .toList();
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
