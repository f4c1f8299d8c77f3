package io.gossipdiscovery.registries.clients;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** An application without this library. This one class file runs on each {@link SpringLine}. */
@RestController
@EnableAutoConfiguration
public class OldApplication {
    private final DiscoveryClient discovery;
    private final LoadBalancerClient loadBalancer;

    OldApplication(DiscoveryClient discovery, LoadBalancerClient loadBalancer) {
        this.discovery = discovery;
        this.loadBalancer = loadBalancer;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(OldApplication.class, arguments);
    }

    @GetMapping("/hello")
    String hello() {
        return "hello";
    }

    /** Returns the sorted URLs of a service's instances, one in a line. */
    @GetMapping("/instances/{service}")
    String instances(@PathVariable("service") String service) {
        return discovery.getInstances(service).stream()
                .map(instance -> instance.getUri().toString())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /** Calls {@code /hello} of the instance that the load balancer chooses, without a retry. */
    @GetMapping("/call/{service}")
    String call(@PathVariable("service") String service) throws IOException {
        ServiceInstance instance = loadBalancer.choose(service);
        try (InputStream in = instance.getUri().resolve("/hello").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
