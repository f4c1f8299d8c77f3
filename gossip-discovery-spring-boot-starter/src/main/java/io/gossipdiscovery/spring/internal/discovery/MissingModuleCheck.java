package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.internal.properties.LoadBalancerSwitch;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Detects libraries and properties that require one of our optional modules, and reports if that module is
 * missing. It runs before the application registers anywhere, even with lazy initialization.
 */
public record MissingModuleCheck(ApplicationContext context)
        implements SmartInitializingSingleton, AopInfrastructureBean {

    public static final String ADMIN_LISTENER =
            "de.codecentric.boot.admin.server.cloud.discovery.InstanceDiscoveryListener";
    private static final String ADMIN_MODULE = "io.gossipdiscovery.spring.admin.GossipAdminAutoConfiguration";

    /** The bean that the module for calls always defines. */
    public static final String CALLS_BEAN = "gossip.calls";

    /** The packages of the discovery clients of known registries. */
    private static final List<String> REGISTRIES = List.of(
            "org.springframework.cloud.netflix.eureka.",
            "org.springframework.cloud.consul.",
            "org.springframework.cloud.zookeeper.",
            "org.springframework.cloud.kubernetes.",
            "com.alibaba.cloud.nacos.");

    private static final String ADD_MODULE =
            "Add the dependency io.gossipdiscovery:gossip-discovery-%s, and do not exclude its auto-configuration. ";

    private static final Logger log = LoggerFactory.getLogger(MissingModuleCheck.class);

    @Override
    public void afterSingletonsInstantiated() {
        if (LoadBalancerSwitch.isOn(context.getEnvironment()) && !context.containsBean(CALLS_BEAN)) {
            throw new InvalidGossipPropertyException(
                    LoadBalancerSwitch.PROPERTY,
                    "is true, but that load balancer is in the optional module gossip-discovery-calls",
                    ADD_MODULE.formatted("calls")
                            + "To use the load balancer of Spring Cloud instead, remove the properties gossip.discovery.load-balancer.*.");
        }
        if (!hasBean(RegistryMerger.class.getName())) {
            for (Object bean : context.getBeansOfType(DiscoveryClient.class).values()) {
                if (withoutProxy(bean) instanceof CompositeDiscoveryClient composite) {
                    refuseOthers(
                            composite.getDiscoveryClients(), GossipDiscoveryClient.class, SimpleDiscoveryClient.class);
                }
            }
            if (ClassUtils.isPresent("reactor.core.publisher.Flux", context.getClassLoader())) {
                for (Object bean :
                        context.getBeansOfType(ReactiveDiscoveryClient.class).values()) {
                    if (withoutProxy(bean) instanceof ReactiveCompositeDiscoveryClient composite) {
                        refuseOthers(
                                composite.getDiscoveryClients(),
                                GossipReactiveDiscoveryClient.class,
                                SimpleReactiveDiscoveryClient.class);
                    }
                }
            }
        }
        // Only warn instead of failing the startup. Spring Boot Admin still works without our
        // module for it, and service calls are not affected.
        if (hasBean(ADMIN_LISTENER) && !hasBean(ADMIN_MODULE)) {
            log.warn(
                    "Spring Boot Admin will not notify you if an instance crashes or becomes unhealthy, because such an instance leaves its list at once. Add the dependency io.gossipdiscovery:gossip-discovery-spring-boot-admin.");
        }
    }

    /**
     * Fails the startup if the composite discovery client contains another registry's client.
     * Without the migration module, Spring Cloud would use only the first non-empty instance list
     * instead of merging the lists.
     *
     * <p>Spring's {@code SimpleDiscoveryClient} is allowed, because it only has fixed addresses. Any unknown
     * client causes only a warning, because a team's own one often serves just a few external services.
     */
    private void refuseOthers(List<?> members, Class<?> gossip, Class<?> simple) {
        List<String> others = members.stream()
                .map(AopProxyUtils::ultimateTargetClass)
                .filter(it -> !gossip.isAssignableFrom(it) && !simple.isAssignableFrom(it))
                .map(Class::getName)
                .toList();
        List<String> registries = others.stream()
                .filter(it -> REGISTRIES.stream().anyMatch(it::startsWith))
                .toList();
        if (registries.isEmpty() && !others.isEmpty()) {
            log.warn(
                    "This application has its own discovery client beside gossip: {}. If both know a service, Spring Cloud uses only the first list. To merge the lists, add the dependency io.gossipdiscovery:gossip-discovery-migration.",
                    String.join(", ", others));
        } else if (!registries.isEmpty()) {
            throw new InvalidGossipPropertyException(
                    "This application",
                    "has gossip and another registry's discovery client: "
                            + String.join(", ", registries)
                            + ". Spring Cloud would use only the first list that is not empty, so some instances would get all calls and others none, unless you add gossip-discovery-migration",
                    ADD_MODULE.formatted("migration")
                            + "It merges the lists. If you need only one registry, remove or disable the other client, or set gossip.discovery.enabled to false.");
        }
    }

    private static Object withoutProxy(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : withoutProxy(target);
    }

    private boolean hasBean(String className) {
        ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(className, loader)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                                        context, ClassUtils.resolveClassName(className, loader), true, false)
                                .length
                        > 0;
    }
}
