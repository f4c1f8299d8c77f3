package io.gossipdiscovery.spring.verifiednames;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.AbstractClientHttpRequestFactoryWrapper;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A request factory that verifies the service name in the server's certificate for load-balanced
 * requests of {@code RestTemplate}, {@code RestClient} and the WebMVC gateway.
 *
 * @param ordinary sends the requests that are not load-balanced
 * @param source the Spring Boot builder and settings that created the application's request
 *     factory. They are reused to create the factory for each service. Null if defaults are used
 */
record VerifyingRequestFactory(
        ClientHttpRequestFactory ordinary,
        Function<String, ClientHttpRequestFactory> byService,
        @Nullable ClientBuilderCall source)
        implements ClientHttpRequestFactory {

    @Override
    public ClientHttpRequest createRequest(URI url, HttpMethod method) throws IOException {
        MaskedHost host = MaskedHost.parse(url.getHost());
        return host == null
                ? ordinary.createRequest(url, method)
                : byService.apply(host.service()).createRequest(host.unmask(url), method);
    }

    /**
     * Installs a {@link VerifyingRequestFactory} in the clients that Spring Boot builds, and in
     * {@code @LoadBalanced} beans.
     */
    @SuppressWarnings("removal")
    record Installer(ConfigurableListableBeanFactory beans) implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof RestClient.Builder client && isLoadBalanced(beans, name)) {
                prepare(name, client, client::requestFactory);
            } else if (bean instanceof RestTemplate client && isLoadBalanced(beans, name)) {
                prepare(name, client, client::setRequestFactory);
            }
            return ClientBuilderCall.intercept(bean, "ClientHttpRequestFactoryBuilder", this::wrap);
        }

        private ClientHttpRequestFactory wrap(Object built, ClientBuilderCall source) {
            return new VerifyingRequestFactory(
                    (ClientHttpRequestFactory) built,
                    perService(tls -> (ClientHttpRequestFactory) source.buildWith(tls)),
                    source);
        }

        private void prepare(String name, Object client, Consumer<ClientHttpRequestFactory> set) {
            Object factory = new DirectFieldAccessor(client).getPropertyValue("requestFactory");
            if (factory == null || hasNoSettings(factory)) {
                set.accept(
                        new VerifyingRequestFactory(
                                factory instanceof ClientHttpRequestFactory it
                                        ? it
                                        : defaultFactory(),
                                perService(Installer::newFactory),
                                null));
                return;
            }
            while (factory instanceof AbstractClientHttpRequestFactoryWrapper wrapper) {
                factory = wrapper.getDelegate();
            }
            if (!(factory instanceof VerifyingRequestFactory verifying)) {
                throw ServiceCertificates.refusal(
                        "the bean '"
                                + name
                                + "' has its own request factory, which checks no names",
                        "Inject Spring Boot's ClientHttpRequestFactoryBuilder, and build the"
                                + " factory with it.");
            }
            if (verifying.source() != null) {
                verifying.source().requireSupportedLibrary();
            }
        }

        private Function<String, ClientHttpRequestFactory> perService(
                Function<ServiceTls, ClientHttpRequestFactory> newFactory) {
            return beans.getBean(ServiceCertificates.class).perService(newFactory);
        }

        /**
         * Returns the factory that {@code RestClient} chooses from the libraries on the class path.
         */
        private static ClientHttpRequestFactory defaultFactory() {
            Object factory =
                    new DirectFieldAccessor(RestClient.create())
                            .getPropertyValue("clientRequestFactory");
            return (ClientHttpRequestFactory) Objects.requireNonNull(factory);
        }

        private static ClientHttpRequestFactory newFactory(ServiceTls tls) {
            return new JdkClientHttpRequestFactory(tls.applyTo(HttpClient.newBuilder()).build());
        }

        /**
         * Returns whether a request factory is the unmodified default of {@code new
         * RestTemplate()}.
         */
        private static boolean hasNoSettings(Object factory) {
            DirectFieldAccessor its = new DirectFieldAccessor(factory);
            DirectFieldAccessor fresh =
                    new DirectFieldAccessor(new SimpleClientHttpRequestFactory());
            return factory.getClass() == SimpleClientHttpRequestFactory.class
                    && Stream.of("connectTimeout", "readTimeout", "proxy")
                            .allMatch(
                                    field ->
                                            Objects.equals(
                                                    its.getPropertyValue(field),
                                                    fresh.getPropertyValue(field)));
        }
    }

    static boolean isLoadBalanced(ConfigurableListableBeanFactory beans, String name) {
        return beans.containsBeanDefinition(name)
                && beans.findAnnotationOnBean(name, LoadBalanced.class) != null;
    }
}
