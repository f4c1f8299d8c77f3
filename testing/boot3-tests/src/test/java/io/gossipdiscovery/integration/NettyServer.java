package io.gossipdiscovery.integration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.web.reactive.ReactiveWebServerFactoryAutoConfiguration;
import org.springframework.boot.web.embedded.netty.NettyReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;

/**
 * The WebFlux gateway needs Netty's server. Spring Boot 3 would prefer the Tomcat of other tests.
 */
@AutoConfiguration(before = ReactiveWebServerFactoryAutoConfiguration.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
class NettyServer {
    @Bean
    NettyReactiveWebServerFactory nettyServerFactory() {
        return new NettyReactiveWebServerFactory();
    }
}
