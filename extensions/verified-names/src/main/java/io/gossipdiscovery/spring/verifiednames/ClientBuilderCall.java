package io.gossipdiscovery.spring.verifiednames;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Records a call of {@code build} on Spring Boot's {@code ClientHttpRequestFactoryBuilder} or
 * {@code ClientHttpConnectorBuilder}. The call is replayed to create an HTTP client for each
 * service, with the application's timeouts and customizers.
 *
 * <p>It uses reflection, because the builder and settings types differ between Spring Boot
 * versions.
 */
record ClientBuilderCall(Object builder, Method build, @Nullable Object[] settings) {
    private static final String PACKAGE = "org.springframework.boot.http.client.";

    /**
     * If the bean is a builder of the given type, returns a proxy that passes each result of {@code
     * build} through {@code wrap}. Other beans are returned unchanged.
     *
     * @param type the name of the builder interface, relative to Spring Boot's package for HTTP
     *     clients
     */
    static Object intercept(
            Object bean, String type, BiFunction<Object, ClientBuilderCall, ?> wrap) {
        if (ClassUtils.getAllInterfacesAsSet(bean).stream()
                .noneMatch(it -> it.getName().equals(PACKAGE + type))) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        MethodInterceptor advice =
                call -> {
                    Object result = Objects.requireNonNull(call.proceed());
                    return call.getMethod().getName().equals("build")
                            ? wrap.apply(
                                    result,
                                    new ClientBuilderCall(
                                            bean, call.getMethod(), call.getArguments()))
                            : intercept(result, type, wrap); // withCustomizer returns a new builder
                };
        proxy.addAdvice(advice);
        return proxy.getProxy();
    }

    /**
     * Fails unless the HTTP library is one in which TLS can be configured after the application's
     * customizers have run.
     */
    void requireSupportedLibrary() {
        if (!is("Jdk") && !is("Reactor")) {
            throw ServiceCertificates.refusal(
                    "the clients of " + builder.getClass().getName() + " cannot check names",
                    "Choose 'jdk' or 'reactor' with spring.http.clients.imperative.factory and"
                            + " spring.http.clients.reactive.connector (Spring Boot 3:"
                            + " spring.http.client.factory and"
                            + " spring.http.reactiveclient.connector).");
        }
    }

    /**
     * Builds the HTTP client for one service. The TLS customizer is added last, so that no other
     * customizer can override it.
     */
    Object buildWith(ServiceTls tls) {
        requireSupportedLibrary();
        Consumer<HttpClient.Builder> forJdk = tls::applyTo;
        Method with =
                ClassUtils.getMethod(
                        builder.getClass(),
                        "withHttpClientCustomizer",
                        is("Jdk") ? Consumer.class : UnaryOperator.class);
        Object secured =
                ReflectionUtils.invokeMethod(
                        with, builder, is("Jdk") ? forJdk : ReactorTls.customizer(tls));
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(build, secured, settings));
    }

    private boolean is(String library) {
        String name = builder.getClass().getName();
        return name.equals(PACKAGE + library + "ClientHttpRequestFactoryBuilder")
                || name.equals(PACKAGE + "reactive." + library + "ClientHttpConnectorBuilder");
    }
}
