package io.gossipdiscovery.spring.verifiednames;

import feign.Client;
import feign.Request;
import feign.Response;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A Feign client that verifies the service name in the server's certificate for load-balanced
 * requests.
 *
 * @param ordinary sends the requests that are not load-balanced
 */
record VerifyingFeignClient(Client ordinary, Function<String, Client> byService) implements Client {
    private static final String PACKAGE = "org.springframework.cloud.openfeign.loadbalancer.";

    private static final String RETRYING_CLIENT =
            PACKAGE + "RetryableFeignBlockingLoadBalancerClient";
    private static final Set<String> LOAD_BALANCING_CLIENTS =
            Set.of(PACKAGE + "FeignBlockingLoadBalancerClient", RETRYING_CLIENT);

    /**
     * Feign's default clients, which can be replaced without losing settings because timeouts are
     * passed with each request.
     */
    private static final Set<String> DEFAULT_CLIENTS =
            Set.of("feign.Client$Default", "feign.DefaultClient");

    @Override
    public Response execute(Request request, Request.Options options) throws IOException {
        // Parse the URL only for a load-balanced request, which is recognized by its placeholder
        // host name. Other URLs might fail to parse, because Feign allows URLs that are not valid
        // URIs.
        URI url = MaskedHost.isIn(request.url()) ? URI.create(request.url()) : null;
        MaskedHost host = url == null ? null : MaskedHost.parse(url.getHost());
        if (url == null || host == null) {
            return ordinary.execute(request, options);
        }
        Request unmasked =
                Request.create(
                        request.httpMethod(),
                        host.unmask(url).toString(),
                        request.headers(),
                        request.body(),
                        request.charset(),
                        request.requestTemplate());
        Request.Options withoutRedirects =
                new Request.Options(
                        options.connectTimeoutMillis(),
                        TimeUnit.MILLISECONDS,
                        options.readTimeoutMillis(),
                        TimeUnit.MILLISECONDS,
                        false);
        return byService.apply(host.service()).execute(unmasked, withoutRedirects);
    }

    /**
     * Makes Feign's load-balancing client delegate to a {@link VerifyingFeignClient}, which checks
     * the service name in the server's certificate.
     */
    record Installer(ListableBeanFactory beans) implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (!LOAD_BALANCING_CLIENTS.contains(bean.getClass().getName())) {
                return bean;
            }
            DirectFieldAccessor fields = new DirectFieldAccessor(bean);
            Client library = (Client) Objects.requireNonNull(fields.getPropertyValue("delegate"));
            if (!DEFAULT_CLIENTS.contains(library.getClass().getName())) {
                throw ServiceCertificates.refusal(
                        "Feign sends with "
                                + library.getClass().getName()
                                + ", which checks no names",
                        "Use Feign's default client, for example with"
                                + " spring.cloud.openfeign.httpclient.hc5.enabled=false.");
            }
            ServiceCertificates certificates = beans.getBean(ServiceCertificates.class);
            if (certificates.bundle().getOptions().isSpecified()) {
                throw ServiceCertificates.refusal(
                        "Feign's client cannot apply the ciphers and protocols of the SSL bundle",
                        "Use a bundle without options.");
            }
            fields.setPropertyValue(
                    "delegate",
                    new VerifyingFeignClient(
                            library, certificates.perService(Installer::newClient)));
            if (bean.getClass().getName().equals(RETRYING_CLIENT)) {
                Object balancer =
                        Objects.requireNonNull(fields.getPropertyValue("loadBalancerClient"));
                fields.setPropertyValue(
                        "loadBalancerClient", failingWithoutInstance(balancer, certificates));
            }
            return bean;
        }

        /**
         * Returns a proxy of the load balancer that throws if it finds no instance. Feign's
         * retrying client would otherwise use the service name as a host name, and send an
         * unverified request.
         */
        private static Object failingWithoutInstance(
                Object balancer, ServiceCertificates certificates) {
            MethodInterceptor advice =
                    call -> {
                        Object result = call.proceed();
                        if (result == null
                                && call.getMethod().getName().equals("choose")
                                && call.getArguments()[0] instanceof String service
                                && certificates.requiresTls(service)) {
                            throw new IllegalStateException(
                                    "No instances available for "
                                            + service
                                            + " with TLS, which "
                                            + VerifyProperties.PREFIX
                                            + " requires");
                        }
                        return result;
                    };
            ProxyFactory proxy = new ProxyFactory(balancer);
            proxy.addAdvice(advice);
            return proxy.getProxy();
        }

        /**
         * Creates the client for one service. It keeps a single socket factory, because the JDK
         * reuses connections only among calls with the same factory.
         */
        @SuppressWarnings("deprecation") // Spring Boot 3's Feign lacks the replacement.
        private static Client newClient(ServiceTls tls) {
            return new Client.Default(tls.newContext().getSocketFactory(), null);
        }
    }
}
