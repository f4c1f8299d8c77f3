package io.gossipdiscovery.bench.app.outlier;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.web.client.RestClient;

/**
 * One of the {@link Callers}. It is no component, so the application around it does not find it.
 */
@EnableAutoConfiguration
class CallerApplication {
    @Bean
    @LoadBalanced
    RestClient.Builder loadBalanced(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    /** Is lazy, because the builder gets its load balancer only when all other beans exist. */
    @Bean
    @Lazy
    Client client(@LoadBalanced RestClient.Builder builder) {
        return Client.of(builder.build());
    }
}
