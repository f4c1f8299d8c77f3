package io.gossipdiscovery.spring.internal.serviceregistry;

import io.gossipdiscovery.model.Address;
import jakarta.servlet.ServletContext;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.AbstractConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Describes where a web server listens.
 *
 * @param port the server's port, or 0 if it is not known
 * @param address the IP address that the server is bound to, or null if it listens on all
 *     addresses. The port inside this value is unused
 * @param containerPath the context path, if the application is a WAR in a servlet container
 */
record WebServer(
        int port,
        @Nullable Address address,
        boolean isSecure,
        @Nullable String containerPath) {
    private static final int DEFAULT_PORT = 8080;
    private static final String SERVLET_CONTEXT = "servletContext";
    private static final boolean HAS_FACTORIES = ClassUtils.isPresent(
            "org.springframework.boot.web.server.AbstractConfigurableWebServerFactory",
            WebServer.class.getClassLoader());

    /** Predicts the web server's address from the properties, before the server has started. */
    static WebServer expected(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        boolean isWeb = context.containsLocalBean(SERVLET_CONTEXT) || HAS_FACTORIES && Embedded.isDefined(context);
        int port = environment.getProperty("server.port", Integer.class, DEFAULT_PORT);
        return configured(environment, isWeb ? Math.max(0, port) : 0);
    }

    /**
     * Describes a web server at the given port, taking its address and TLS setting from the {@code
     * server.*} properties.
     */
    static WebServer configured(Environment environment, int port) {
        Binder binder = Binder.get(environment);
        boolean hasTls = environment.getProperty("server.ssl.enabled", Boolean.class, true)
                && binder.bind("server.ssl", Bindable.mapOf(String.class, Object.class))
                        .isBound();
        InetAddress address = binder.bind("server.address", InetAddress.class).orElse(null);
        return new WebServer(port, specific(address), hasTls, null);
    }

    /**
     * Describes the running web server of an application context.
     *
     * @param portProperty the property in which Spring Boot has stored the port
     */
    static WebServer running(ApplicationContext context, String portProperty) {
        Environment environment = context.getEnvironment();
        int port = environment.getProperty(portProperty, Integer.class, 0);
        WebServer embedded = HAS_FACTORIES && port > 0 ? Embedded.find(context, port) : null;
        if (embedded != null) {
            return embedded;
        }
        String path = port == 0 ? containerPath(context) : null;
        if (path == null) {
            return configured(environment, port);
        }
        // An external servlet container does not expose its port, so use server.port, as other
        // registries do.
        int given = environment.getProperty("server.port", Integer.class, 0);
        return new WebServer(Math.max(0, given), null, false, path);
    }

    private static @Nullable String containerPath(ApplicationContext context) {
        return context.containsLocalBean(SERVLET_CONTEXT) ? Container.pathOf(context.getBean(SERVLET_CONTEXT)) : null;
    }

    private static @Nullable Address specific(@Nullable InetAddress address) {
        return address == null || address.isAnyLocalAddress() ? null : Address.of(address, 1);
    }

    /**
     * Reads the properties from the embedded server's factory, which also reflects programmatic
     * customizations.
     */
    private static final class Embedded {
        static boolean isDefined(ApplicationContext context) {
            return context.getBeanNamesForType(WebServerFactory.class, false, false).length > 0;
        }

        static @Nullable WebServer find(ApplicationContext context, int port) {
            return context.getBeansOfType(AbstractConfigurableWebServerFactory.class).values().stream()
                    .findFirst()
                    .map(factory ->
                            new WebServer(port, specific(factory.getAddress()), Ssl.isEnabled(factory.getSsl()), null))
                    .orElse(null);
        }
    }

    private static final class Container {
        /**
         * Returns the servlet context path, or null for a mock context in a test, which has no
         * server.
         */
        static @Nullable String pathOf(Object bean) {
            return bean instanceof ServletContext servlet
                            && !"MockServletContext".equals(servlet.getServletContextName())
                    ? servlet.getContextPath()
                    : null;
        }
    }
}
