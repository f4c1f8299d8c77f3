package io.gossipdiscovery.sample;

import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Two clients that call services by name. An application needs only one of them. Spring Boot
 * configures both, so they use the timeouts in {@code application.yaml} and record metrics.
 */
@Configuration
@Profile("shop")
class ShopConfiguration {
    @Bean
    @LoadBalanced
    RestClient.Builder restClientBuilder(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    @Bean
    @LoadBalanced
    @SuppressWarnings("removal") // Spring Framework 7.1 deprecates RestTemplate.
    RestTemplate restTemplate(RestTemplateBuilder builder) {
        return builder.build();
    }
}
