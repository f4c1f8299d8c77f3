package io.gossipdiscovery.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;

@Tag("slow")
class BalancedCookieTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMalformedCookieFailsNoCall(boolean retries) {
        try (Applications applications = new Applications(Applications.LOAD_BALANCER)) {
            ConfigurableApplicationContext shop = applications.start(
                    "shop",
                    new Class<?>[] {Applications.WebApplication.class, Cookies.class},
                    "spring.cloud.loadbalancer.retry.enabled=" + retries);
            LoadBalancedExchangeFilterFunction filter = shop.getBean(LoadBalancedExchangeFilterFunction.class);
            WebClient client = WebClient.builder().filter(filter).build();

            assertThat(filter.getClass().getName()).contains("WebClientCancellation");
            assertThat(client.get()
                            .uri("http://shop/cookie")
                            .retrieve()
                            .bodyToMono(String.class)
                            .block())
                    .isEqualTo("body");
        }
    }

    @RestController
    static class Cookies {
        @GetMapping("/cookie")
        ResponseEntity<String> cookie() {
            return ResponseEntity.ok()
                    .header(HttpHeaders.SET_COOKIE, "a=b; Domain=localhost:8080")
                    .body("body");
        }
    }
}
