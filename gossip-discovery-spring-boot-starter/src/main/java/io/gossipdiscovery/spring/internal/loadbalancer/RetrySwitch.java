package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;

/**
 * Decides for which services the built-in retry is on. An application that has switched off Spring
 * Cloud LoadBalancer's retry may have GET requests with side effects, so that setting is the
 * default.
 */
public final class RetrySwitch {
    private static final Logger log = LoggerFactory.getLogger(RetrySwitch.class);

    private RetrySwitch() {}

    /**
     * Returns whether the calls to a service may be retried, and logs it if Spring's settings
     * forbid that.
     *
     * @param own the value of {@code gossip.discovery.load-balancer.retry}, or null if it is not
     *     set
     */
    public static Predicate<String> of(@Nullable Boolean own, LoadBalancerClientsProperties spring) {
        if (own != null) {
            return service -> own;
        }
        if (!spring.getRetry().isEnabled()) {
            logOff("all services", "retry.enabled");
            return service -> false;
        }
        List<String> excluded = spring.getClients().entrySet().stream()
                .filter(it -> !it.getValue().getRetry().isEnabled())
                .map(Map.Entry::getKey)
                .toList();
        excluded.forEach(it -> logOff(it, "clients." + it + ".retry.enabled"));
        return service -> excluded.stream().noneMatch(service::equalsIgnoreCase);
    }

    private static void logOff(String services, String property) {
        log.info(
                "The built-in retry is off for {}, because spring.cloud.loadbalancer.{} is false. To retry a GET whose instance has gone, set gossip.discovery.load-balancer.retry=true",
                services,
                property);
    }
}
