package io.gossipdiscovery.bench.app;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A web application that returns its port. It prints a report for the benchmark runner. */
@RestController
@SpringBootApplication
public class BenchmarkApplication {
    private final Environment environment;

    BenchmarkApplication(Environment environment) {
        this.environment = environment;
    }

    public static void main(String[] args) {
        SpringApplication.run(BenchmarkApplication.class, args);
    }

    /** No default candidate, because Eureka's client would use it to call the Eureka server. */
    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder loadBalanced(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    @RequestMapping("/port")
    String port() {
        return environment.getRequiredProperty("local.server.port");
    }

    /** Reports when a readiness probe would succeed, before any registry hears of it. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @EventListener
    void readinessChanged(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            Report.print("ready", System.nanoTime(), port());
        }
    }
}
