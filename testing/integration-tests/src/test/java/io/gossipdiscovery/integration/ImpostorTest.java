package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Tests the recipe of {@code SECURITY.md} with each HTTP client: host name verification
 * and a filter keep calls away from a member that registers another service.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
@Tag("boot3-release")
class ImpostorTest {
    static final String HOST = "a.store.shop.internal";
    private static final String RECIPE = "spring.main.sources=" + Recipe.class.getName();

    private final Callers protectedCallers = new Callers(RECIPE);
    private final Callers balanced = new Callers(Applications.LOAD_BALANCER, RECIPE);
    private final Callers control = new Callers();

    static class Recipe {
        @Bean
        InstanceFilter onlyHostsOfTheService() {
            return instance -> {
                String host = instance.getHost();
                String domain = host.substring(host.indexOf('.') + 1);
                return instance.isSecure() && domain.equalsIgnoreCase(instance.getServiceId() + ".shop.internal");
            };
        }
    }

    /** The ways in which a member can pose as the service. */
    enum Impostor {
        OWN_NAME("a.billing.shop.internal", Certificate.BILLING),
        OWN_ADDRESS("127.0.0.1", Certificate.GOOD),
        /** Has the certificate of a service named {@code eu.store}. */
        LONGER_NAME("a.eu.store.shop.internal", Certificate.BILLING),
        NO_TLS(HOST, null),
        WRONG_CERTIFICATE(HOST, Certificate.BILLING),
        UNTRUSTED_CERTIFICATE(HOST, Certificate.FORGED);

        private final String host;
        private final Certificate certificate;

        Impostor(String host, Certificate certificate) {
            this.host = host;
            this.certificate = certificate;
        }

        Backend start() throws IOException {
            return certificate == null ? Backend.plain() : Backend.with(certificate);
        }

        Instance instance(Backend server) {
            return Instance.of(SERVICE, "impostor", host, server.port()).withSecure(certificate != null);
        }
    }

    @AfterAll
    void close() {
        protectedCallers.close();
        balanced.close();
        control.close();
    }

    Set<String> clients() {
        return control.byName.keySet();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anImpostorGetsNoRequest(String client) throws IOException {
        // With round robin, one of two calls goes to each instance.
        assertProtected(protectedCallers.byName.get(client), 2);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anImpostorGetsNoRequestAndCostsAtMostOneCall(String client) throws IOException {
        assertProtected(balanced.byName.get(client), 4);
    }

    /** Checks that no impostor gets a request, and that each makes at most one of so many calls fail. */
    private static void assertProtected(Caller caller, int calls) throws IOException {
        for (Impostor impostor : Impostor.values()) {
            try (Backend fake = impostor.start();
                    Backend real = Backend.with(Certificate.STORE)) {
                register(caller.application(), impostor.instance(fake), realInstance(real));
                assertThat(Stream.generate(() -> caller.succeeds("http", "GET", ""))
                                .limit(calls))
                        .as("beside %s", impostor)
                        .filteredOn(succeeded -> !succeeded)
                        .hasSizeLessThanOrEqualTo(1);

                register(caller.application(), impostor.instance(fake));
                assertThat(caller.succeeds("http", "GET", ""))
                        .as("only %s", impostor)
                        .isFalse();

                assertThat(fake.arrivals).as("%s", impostor).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void withoutTheFilterAnImpostorGetsRequests(String client) throws IOException {
        Caller caller = control.byName.get(client);
        for (Impostor impostor :
                List.of(Impostor.OWN_NAME, Impostor.OWN_ADDRESS, Impostor.LONGER_NAME, Impostor.NO_TLS)) {
            try (Backend fake = impostor.start()) {
                register(caller.application(), impostor.instance(fake));

                assertThat(caller.succeeds("http", "GET", ""))
                        .as("%s", impostor)
                        .isTrue();
                assertThat(fake.arrivals).hasSize(1);
            }
        }
    }

    static Instance realInstance(Backend server) {
        return Instance.of(SERVICE, "real", HOST, server.port()).withSecure(true);
    }

    /** Makes these the only instances of the service. */
    static void register(ApplicationContext application, Instance... instances) {
        GossipDiscovery node = application.getBean(GossipNode.class).discovery();
        Stream<Instance> before =
                node.registered().stream().filter(it -> it.service().equals(SERVICE));
        node.replace(before.map(Instance::key).toList(), List.of(instances));
    }
}
