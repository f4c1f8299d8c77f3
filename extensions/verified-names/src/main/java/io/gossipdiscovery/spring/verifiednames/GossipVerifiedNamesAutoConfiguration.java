package io.gossipdiscovery.spring.verifiednames;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.gateway.filter.NettyRoutingFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Makes load-balanced calls verify that the server's certificate contains the name of the called
 * service. This also applies if gossip is disabled, so that returning to another registry does not
 * turn verification off.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@Conditional(GossipVerifiedNamesAutoConfiguration.IsSet.class)
public final class GossipVerifiedNamesAutoConfiguration {
    @Bean("gossip.serviceCertificates")
    @ConditionalOnMissingBean
    ServiceCertificates gossipServiceCertificates(
            Environment environment, ObjectProvider<SslBundles> bundles) {
        return new ServiceCertificates(
                VerifyProperties.of(environment), SingletonSupplier.of(bundles::getObject));
    }

    @Bean("gossip.unpreparedClientLog")
    @ConditionalOnMissingBean
    UnpreparedClientLog gossipUnpreparedClientLog() {
        return new UnpreparedClientLog();
    }

    @Configuration(proxyBeanMethods = false)
    static class LoadBalancers {
        @Bean("gossip.maskingLoadBalancers")
        static MaskingLoadBalancers gossipMaskingLoadBalancers(ListableBeanFactory beans) {
            return new MaskingLoadBalancers(beans);
        }

        @Bean("gossip.unmaskingErrors")
        static MaskedHostExceptionTranslator gossipUnmaskingErrors() {
            return new MaskedHostExceptionTranslator();
        }

        @Bean("gossip.unmaskingObservationFilter")
        UnmaskingTags.OfObservations gossipUnmaskingObservationFilter() {
            return new UnmaskingTags.OfObservations();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.config.MeterFilter")
    static class Meters {
        @Bean("gossip.unmaskingMeterFilter")
        UnmaskingTags.OfMeters gossipUnmaskingMeterFilter() {
            return new UnmaskingTags.OfMeters();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RestClient.class)
    static class Blocking {
        @Bean("gossip.verifyingRequestFactories")
        static VerifyingRequestFactory.Installer gossipVerifyingRequestFactories(
                ConfigurableListableBeanFactory beans) {
            return new VerifyingRequestFactory.Installer(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClient.class)
    static class Reactive {
        @Bean("gossip.verifyingConnectors")
        static VerifyingConnector.Installer gossipVerifyingConnectors(
                ConfigurableListableBeanFactory beans) {
            return new VerifyingConnector.Installer(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "feign.Client")
    static class Feign {
        @Bean("gossip.verifyingFeign")
        static VerifyingFeignClient.Installer gossipVerifyingFeign(ListableBeanFactory beans) {
            return new VerifyingFeignClient.Installer(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            value = NettyRoutingFilter.class,
            name = "reactor.netty.http.client.HttpClient")
    static class Gateway {
        @Bean("gossip.verifyingGateway")
        static VerifyingRoutingFilter.Installer gossipVerifyingGateway(ListableBeanFactory beans) {
            return new VerifyingRoutingFilter.Installer(beans);
        }
    }

    /**
     * Matches if any {@code gossip.discovery.security.verify} property is set. An incomplete
     * configuration therefore fails at startup instead of being ignored.
     */
    static final class IsSet implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            VerifyProperties settings = VerifyProperties.of(context.getEnvironment());
            return StringUtils.hasText(settings.bundle())
                    || StringUtils.hasText(settings.name())
                    || !settings.except().isEmpty()
                    || !settings.allowPlaintext().isEmpty();
        }
    }
}
