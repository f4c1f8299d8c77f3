package io.gossipdiscovery.sample;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/** The service {@code shop}, which finds and calls {@code orders} by its name. */
@RestController
@Profile("shop")
@SuppressWarnings("removal") // Spring Framework 7.1 deprecates RestTemplate.
class ShopController {
    private final RestClient orders;
    private final RestTemplate restTemplate;
    private final DiscoveryClient discovery;

    ShopController(RestClient.Builder builder, RestTemplate restTemplate, DiscoveryClient discovery) {
        this.orders = builder.clone().baseUrl("http://orders").build();
        this.restTemplate = restTemplate;
        this.discovery = discovery;
    }

    @GetMapping("/")
    @Nullable
    Order withRestClient() {
        return orders.get().uri("/latest").retrieve().body(Order.class);
    }

    @GetMapping("/rest-template")
    @Nullable
    Order withRestTemplate() {
        return restTemplate.getForObject("http://orders/latest", Order.class);
    }

    @GetMapping("/instances")
    List<URI> instances() {
        return discovery.getInstances("orders").stream()
                .map(ServiceInstance::getUri)
                .toList();
    }
}
