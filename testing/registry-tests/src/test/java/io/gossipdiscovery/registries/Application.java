package io.gossipdiscovery.registries;

import java.net.URI;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Answers with its port, and calls others by name. Knows no registry. */
@RestController
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Application {
    private static final JdkClientHttpRequestFactory HTTP = new JdkClientHttpRequestFactory();
    private static final RestClient DIRECT =
            RestClient.builder().requestFactory(HTTP).build();

    private final Environment environment;

    Application(Environment environment) {
        this.environment = environment;
    }

    /** No default candidate, because Eureka's client would use it to call the Eureka server. */
    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder loadBalanced() {
        return RestClient.builder().requestFactory(HTTP);
    }

    @GetMapping("/port")
    String ownPort() {
        return environment.getRequiredProperty("local.server.port");
    }

    static int port(ApplicationContext application) {
        return application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    /** Calls a service by name, and returns the port that has answered. */
    static int call(ApplicationContext caller, String service) {
        RestClient client =
                caller.getBean("loadBalanced", RestClient.Builder.class).build();
        return Integer.parseInt(
                client.get().uri("http://" + service + "/port").retrieve().body(String.class));
    }

    /** Calls the first instance that the discovery client lists, without a load balancer. */
    static void callFirstListed(ApplicationContext caller, String service) {
        URI instance = caller.getBean(DiscoveryClient.class)
                .getInstances(service)
                .get(0)
                .getUri();
        DIRECT.get().uri(instance.resolve("/port")).retrieve().body(String.class);
    }

    /** Sends a POST to an endpoint of the actuator, as an operator does. */
    static void operate(ApplicationContext application, String endpoint, Map<String, String> body) {
        DIRECT.post()
                .uri("http://127.0.0.1:" + port(application) + "/actuator/" + endpoint)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .toBodilessEntity();
    }
}
