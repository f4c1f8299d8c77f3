package io.gossipdiscovery.spring.grpc;

import io.gossipdiscovery.grpc.internal.GrpcPort;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.serviceregistry.RegisteredServer;
import java.util.Optional;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.util.ClassUtils;

/** Adds the port of the running gRPC server to the instance of this application. */
record RegisteredGrpcServer(ApplicationContext context) implements RegisteredServer, Ordered, AopInfrastructureBean {
    /** In Spring gRPC's own starters, which Spring Boot 4.1 replaces, the address includes the port. */
    private static final String ADDRESS = "spring.grpc.server."
            + (String.valueOf(SpringBootVersion.getVersion()).matches("(3|4\\.0)\\..*") ? "host" : "address");

    private static final String SERVLET = "io.grpc.servlet.jakarta.GrpcServlet";
    private static final String SERVLET_REGISTRATION = "org.springframework.boot.grpc.server.GrpcServletRegistration";

    @Override
    public Instance customize(Instance instance) {
        Optional<Integer> port = port();
        if (port.isPresent()) {
            return GrpcPort.addTo(instance, port.get(), hasTls());
        }
        return instance.port() > 0 && isServlet()
                ? GrpcPort.addTo(instance, instance.port(), instance.secure())
                : instance;
    }

    @Override
    public Optional<String> addressProperty() {
        return port().map(any -> ADDRESS);
    }

    /** In-process servers and those on a Unix domain socket have no port. */
    private Optional<Integer> port() {
        return context.getBeansOfType(GrpcServerLifecycle.class).values().stream()
                .filter(it -> it.isRunning() && it.getPort() > 0)
                .map(GrpcServerLifecycle::getPort)
                .findFirst();
    }

    /** Runs first, so that the customizers of the application see the port. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /**
     * Returns whether Spring's properties enable TLS for the gRPC server. The properties are read
     * because the server object does not expose this. The result is only informational, since a
     * client's credentials decide whether it uses TLS.
     */
    private boolean hasTls() {
        Environment settings = context.getEnvironment();
        boolean hasBundle = settings.containsProperty("spring.grpc.server.ssl.bundle");
        return settings.getProperty("spring.grpc.server.ssl.enabled", Boolean.class, hasBundle);
    }

    private boolean isServlet() {
        ClassLoader loader = context.getClassLoader();
        if (!ClassUtils.isPresent(SERVLET, loader) || !ClassUtils.isPresent(SERVLET_REGISTRATION, loader)) {
            return false;
        }
        Class<?> registration = ClassUtils.resolveClassName(SERVLET_REGISTRATION, loader);
        return context.getBeanNamesForType(registration).length > 0;
    }
}
