package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;

/** The control is the same application with gossip switched off, and with a fixed address. */
@Tag("slow")
@Tag("boot3")
class MalformedCookieTest {
    private static final Class<?>[] SOURCES = {Applications.WebApplication.class, Cookies.class, Client.class};

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWebClientSeesWhatItSeesWithoutTheStarter(boolean retries) {
        try (Applications applications = new Applications("spring.cloud.loadbalancer.retry.enabled=" + retries)) {
            ConfigurableApplicationContext shop = applications.start("shop", SOURCES);
            ConfigurableApplicationContext control = applications.start(
                    "control",
                    SOURCES,
                    "gossip.discovery.enabled=false",
                    "spring.cloud.discovery.client.simple.instances.shop[0].uri=http://127.0.0.1:"
                            + Applications.port(shop));
            Class<? extends LoadBalancedExchangeFilterFunction> filter = retries
                    ? RetryableLoadBalancerExchangeFilterFunction.class
                    : ReactorLoadBalancerExchangeFilterFunction.class;

            for (String cookie : List.of("a=b", "a=b; Domain=localhost:8080", "a=b; Domain=-", "a=b c", "a(=b")) {
                String expected = call(control.getBean("balanced", WebClient.Builder.class), cookie);
                assertThat(expected).startsWith("[" + cookie + "]").endsWith("body");
                assertThat(call(shop.getBean("balanced", WebClient.Builder.class), cookie))
                        .isEqualTo(expected);
                assertThat(call(WebClient.builder().filter(shop.getBean(filter)), cookie))
                        .isEqualTo(expected);
            }
        }
    }

    private static String call(WebClient.Builder client, String cookie) {
        return String.valueOf(client.build()
                .get()
                .uri("http://shop/cookie?text={text}", cookie)
                .exchangeToMono(response -> response.bodyToMono(String.class)
                        .map(body -> response.headers().header(HttpHeaders.SET_COOKIE) + cookies(response) + body))
                .block());
    }

    private static String cookies(ClientResponse response) {
        try {
            return response.cookies().toString();
        } catch (IllegalArgumentException e) {
            return e.toString();
        }
    }

    @RestController
    static class Cookies {
        @GetMapping("/cookie")
        ResponseEntity<String> cookie(@RequestParam("text") String text) {
            return ResponseEntity.ok().header(HttpHeaders.SET_COOKIE, text).body("body");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Client {
        @Bean
        @LoadBalanced
        WebClient.Builder balanced() {
            return WebClient.builder();
        }
    }
}
