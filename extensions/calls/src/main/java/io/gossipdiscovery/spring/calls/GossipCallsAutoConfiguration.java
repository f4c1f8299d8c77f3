package io.gossipdiscovery.spring.calls;

import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.autoconfigure.GossipMetricsAutoConfiguration;
import io.gossipdiscovery.spring.calls.internal.metrics.CallMeters;
import io.gossipdiscovery.spring.calls.internal.metrics.ServletRequestHandler;
import io.gossipdiscovery.spring.calls.internal.metrics.WebFluxRequestHandler;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.discovery.MissingModuleCheck;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Counts the requests that the application serves, and adds the calls of the cluster to the node's diagnosis.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = {GossipDiscoveryAutoConfiguration.class, GossipMetricsAutoConfiguration.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipCallsAutoConfiguration {

    /** Adds the module to each node as it starts, so that other members ask it even before its first request. */
    @Bean(MissingModuleCheck.CALLS_BEAN)
    @Lazy(false)
    @ConditionalOnMissingBean(name = MissingModuleCheck.CALLS_BEAN)
    InitializingBean gossipCalls(NodeLifecycle node, Environment environment) {
        String application = environment.getProperty("spring.application.name", "");
        return () -> node.onStart(it -> NodeCalls.of(it).local().setApplication(application));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    @ConditionalOnBean(GossipMeters.class)
    static class Meters {
        @Bean("gossip.callMeters")
        @ConditionalOnMissingBean
        CallMeters gossipCallMeters(NodeLifecycle node, GossipMeters meters) {
            CallMeters calls = new CallMeters(meters);
            node.onStart(it -> NodeCalls.of(it).setBalancerListener(calls::count));
            return calls;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints")
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class ServletRequests {
        @Bean("gossip.servletRequestHandler")
        @ConditionalOnMissingBean
        ServletRequestHandler gossipServletRequestHandler(ApplicationContext context) {
            return new ServletRequestHandler(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints")
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class WebFluxRequests {
        @Bean("gossip.webFluxRequestHandler")
        @ConditionalOnMissingBean
        WebFluxRequestHandler gossipWebFluxRequestHandler(ApplicationContext context) {
            return new WebFluxRequestHandler(context);
        }
    }
}
