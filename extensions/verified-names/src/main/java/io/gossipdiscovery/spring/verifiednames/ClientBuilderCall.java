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
 * One call of {@code build} on Spring Boot's {@code ClientHttpRequestFactoryBuilder} or {@code
 * ClientHttpConnectorBuilder}. It can be repeated for each service, so these clients get the
 * application's timeouts and customizers.
 *
 * <p>Uses reflection, because the builders and their settings are other types in each Spring Boot.
 */
record ClientBuilderCall(Object builder, Method build, @Nullable Object[] settings) {
    private static final String PACKAGE = "org.springframework.boot.http.client.";

    /**
     * If the bean has the interface, returns a proxy that lets {@code wrap} replace what it builds.
     *
     * @param type name of the interface, below Spring Boot's package for HTTP clients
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

    /** Builds the client for one service. Our customizer is the last, so no other undoes it. */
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
