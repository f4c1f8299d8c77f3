package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.Test;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Groups of HTTP interface clients check names. Spring Boot 3 has no such groups. */
class VerifiedHttpInterfaceTest {
    private static final int CALLS = 10;

    @Test
    void anImpostorGetsNoRequestAndNoCallFails() throws IOException {
        List<String> properties = new ArrayList<>(VerifiedNamesCallers.withLibrary("jdk"));
        properties.add(VerifiedNamesCallers.BUNDLE);
        properties.add(VerifiedNamesCallers.URI_NAME);
        properties.add("spring.cloud.openfeign.httpclient.hc5.enabled=false");
        try (Applications applications = new Applications();
                Backend orders = Backend.withMutualTls(Authority.ORDERS);
                Backend billing = Backend.withMutualTls(Authority.BILLING)) {
            ConfigurableApplicationContext caller =
                    applications.start("caller", Caller.class, properties.toArray(String[]::new));
            GossipNode node = caller.getBean(GossipNode.class);
            // Each of the two also announces the other's service.
            for (String service : List.of("orders", "billing")) {
                for (int port : List.of(orders.port(), billing.port())) {
                    node.discovery()
                            .register(
                                    Instance.of(service, service + port, "127.0.0.1", port)
                                            .withSecure(true));
                }
                await().atMost(LIMIT).until(() -> node.catalog().all(service).size() == 2);
            }

            for (int i = 0; i < CALLS; i++) {
                caller.getBean(Orders.class).get();
                caller.getBean(Billing.class).get();
            }

            assertThat(orders.arrivals)
                    .hasSize(CALLS)
                    .allMatch(it -> it.line().contains("/orders"));
            assertThat(billing.arrivals)
                    .hasSize(CALLS)
                    .allMatch(it -> it.line().contains("/bills"));

            // The timeout in Spring Boot's settings reaches the client for the service.
            orders.neverAnswer();
            ClientHttpRequestFactory factory =
                    caller.getBean(ClientHttpRequestFactoryBuilder.class)
                            .build(
                                    HttpClientSettings.defaults()
                                            .withReadTimeout(Duration.ofMillis(200)));
            VerifiedNamesCallers.Caller impatient =
                    new VerifiedNamesCallers.Caller(
                            caller,
                            VerifiedNamesCallers.balanced(
                                    caller, RestClient.builder().requestFactory(factory)));
            await().atMost(LIMIT)
                    .until(() -> impatient.status("orders") == 0 && orders.arrivals.size() > CALLS);
        }
    }

    interface Orders {
        @GetExchange("/orders")
        void get();
    }

    interface Billing {
        @GetExchange("/bills")
        void get();
    }

    @Configuration(proxyBeanMethods = false)
    @Import(VerifiedNamesCallers.Common.class)
    @ImportHttpServices(group = "orders", types = Orders.class)
    @ImportHttpServices(
            group = "billing",
            types = Billing.class,
            clientType = ClientType.WEB_CLIENT)
    static class Caller {}
}
