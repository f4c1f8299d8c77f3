package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;

/** An HTTP interface client calls the service that has the name of its group. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpInterfaceTest {
    private static final int CALLS = 20;

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final Set<String> ports = new HashSet<>();
    private ConfigurableApplicationContext caller;

    @BeforeAll
    void start() {
        caller = applications.start("caller", Caller.class);
        for (String name : new String[] {"shop", "shop", "stock", "stock"}) {
            ports.add(name + Applications.port(applications.start(name, ShopApplication.class)));
        }
        DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
        for (String name : new String[] {"shop", "stock"}) {
            applications.start(name, ShopApplication.class, "gossip.discovery.registration.port=1");
            await().atMost(LIMIT).until(() -> discovery.getInstances(name).size() == 3);
        }
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {Shop.class, Stock.class})
    void callsReachAllInstancesThatAcceptConnections(Class<? extends PortClient> client) {
        PortClient port = caller.getBean(client);
        String name = client.getSimpleName().toLowerCase(Locale.ROOT);
        Set<String> answered = new HashSet<>();
        int failed = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                answered.add(name + port.port());
            } catch (RuntimeException e) {
                failed++;
            }
        }

        assertThat(failed).as("the call that ejects the third instance").isOne();
        assertThat(answered).hasSize(2);
        assertThat(ports).containsAll(answered);
    }

    interface PortClient {
        String port();
    }

    /** Uses RestClient. */
    interface Shop extends PortClient {
        @Override
        @GetExchange("/port")
        String port();
    }

    /** Uses WebClient. */
    interface Stock extends PortClient {
        @Override
        @GetExchange("/port")
        String port();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @ImportHttpServices(group = "shop", types = Shop.class)
    @ImportHttpServices(group = "stock", types = Stock.class, clientType = ClientType.WEB_CLIENT)
    static class Caller {}
}
