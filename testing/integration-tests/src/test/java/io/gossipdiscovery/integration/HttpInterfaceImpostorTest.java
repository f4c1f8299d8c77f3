package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.ImpostorTest.realInstance;
import static io.gossipdiscovery.integration.ImpostorTest.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossipdiscovery.integration.ImpostorTest.Impostor;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;

/**
 * Repeats {@link ImpostorTest} with groups of HTTP interface clients, which Spring Boot 3 lacks.
 */
@Tag("integration")
@Tag("release")
class HttpInterfaceImpostorTest {

    @ParameterizedTest
    @ValueSource(classes = {WithRestClient.class, WithWebClient.class})
    void anImpostorGetsNoRequest(Class<?> source) throws IOException {
        // With round robin, one of two calls goes to each instance.
        assertProtected(source, 2);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithRestClient.class, WithWebClient.class})
    void anImpostorGetsNoRequestAndCostsAtMostOneCall(Class<?> source) throws IOException {
        assertProtected(source, 3, Applications.LOAD_BALANCER);
    }

    private static void assertProtected(Class<?> source, int calls, String... properties) throws IOException {
        try (Applications applications = new Applications(properties)) {
            ApplicationContext caller = applications.start(
                    "caller",
                    source,
                    "spring.http.clients.ssl.bundle=trusted",
                    // Reactor Netty would ask a name server instead of the hosts file.
                    "spring.http.clients.reactive.connector=jdk");
            Store store = caller.getBean(Store.class);

            for (Impostor impostor : Impostor.values()) {
                try (Backend fake = impostor.start();
                        Backend real = Backend.with(Certificate.STORE)) {
                    register(caller, impostor.instance(fake), realInstance(real));
                    assertThat(Stream.generate(() -> catchThrowable(store::get)).limit(calls))
                            .filteredOn(Objects::nonNull)
                            .hasSizeLessThanOrEqualTo(1);

                    register(caller, impostor.instance(fake));
                    assertThatRuntimeException().as("only %s", impostor).isThrownBy(store::get);

                    assertThat(fake.arrivals).as("%s", impostor).isEmpty();
                }
            }
        }
    }

    interface Store {
        @GetExchange("/")
        void get();
    }

    @Configuration(proxyBeanMethods = false)
    @Import({CallerApplications.Common.class, ImpostorTest.Recipe.class})
    @ImportHttpServices(group = Callers.SERVICE, types = Store.class)
    static class WithRestClient {}

    @Configuration(proxyBeanMethods = false)
    @Import({CallerApplications.Common.class, ImpostorTest.Recipe.class})
    @ImportHttpServices(group = Callers.SERVICE, types = Store.class, clientType = ClientType.WEB_CLIENT)
    static class WithWebClient {}
}
