package io.gossipdiscovery.spring.verifiednames;

import static io.gossipdiscovery.spring.verifiednames.VerifyingRequestFactory.isLoadBalanced;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpResponse;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.function.client.WebClient;

import reactor.core.publisher.Mono;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.function.Function;

/**
 * A {@code WebClient} connector that verifies the service name in the server's certificate for
 * load-balanced requests. It delegates to a separate connector for each service.
 *
 * @param ordinary sends the requests that are not load-balanced
 * @param source the Spring Boot builder and settings with which the connector for each service is
 *     created, or null to use default settings
 */
record VerifyingConnector(
        ClientHttpConnector ordinary,
        Function<String, ClientHttpConnector> byService,
        @Nullable ClientBuilderCall source)
        implements ClientHttpConnector {

    private static final boolean HAS_REACTOR_NETTY =
            ClassUtils.isPresent(
                    "reactor.netty.http.client.HttpClient",
                    VerifyingConnector.class.getClassLoader());

    @Override
    public Mono<ClientHttpResponse> connect(
            HttpMethod method, URI url, Function<? super ClientHttpRequest, Mono<Void>> writer) {
        MaskedHost host = MaskedHost.parse(url.getHost());
        return host == null
                ? ordinary.connect(method, url, writer)
                : Mono.defer(
                        () ->
                                byService
                                        .apply(host.service())
                                        .connect(method, host.unmask(url), writer));
    }

    /**
     * Installs a {@link VerifyingConnector} in the clients that Spring Boot builds, and in
     * {@code @LoadBalanced} beans.
     */
    record Installer(ConfigurableListableBeanFactory beans) implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof WebClient.Builder client && isLoadBalanced(beans, name)) {
                prepare(name, client);
            }
            return ClientBuilderCall.intercept(
                    bean, "reactive.ClientHttpConnectorBuilder", this::wrap);
        }

        private ClientHttpConnector wrap(Object built, ClientBuilderCall source) {
            return new VerifyingConnector(
                    (ClientHttpConnector) built,
                    perService(tls -> (ClientHttpConnector) source.buildWith(tls)),
                    source);
        }

        private void prepare(String name, WebClient.Builder client) {
            Object connector = new DirectFieldAccessor(client).getPropertyValue("connector");
            if (connector == null) {
                client.clientConnector(
                        new VerifyingConnector(
                                HAS_REACTOR_NETTY
                                        ? new ReactorClientHttpConnector()
                                        : new JdkClientHttpConnector(),
                                perService(Installer::newConnector),
                                null));
            } else if (!(connector instanceof VerifyingConnector verifying)) {
                throw ServiceCertificates.refusal(
                        "the bean '" + name + "' has its own connector, which checks no names",
                        "Inject Spring Boot's ClientHttpConnectorBuilder, and build the connector"
                                + " with it.");
            } else if (verifying.source() != null) {
                verifying.source().requireSupportedLibrary();
            }
        }

        private Function<String, ClientHttpConnector> perService(
                Function<ServiceTls, ClientHttpConnector> newConnector) {
            return beans.getBean(ServiceCertificates.class).perService(newConnector);
        }

        private static ClientHttpConnector newConnector(ServiceTls tls) {
            return HAS_REACTOR_NETTY
                    ? ReactorTls.newConnector(tls)
                    : new JdkClientHttpConnector(tls.applyTo(HttpClient.newBuilder()).build());
        }
    }
}
