package io.gossipdiscovery.integration;

import io.gossipdiscovery.spring.calls.GossipCallsAutoConfiguration;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts applications on free ports, in a cluster of their own. The first one with a node is the
 * seed of the others. They run without the module for calls, unless they get {@link #CALLS} or {@link #LOAD_BALANCER}.
 */
final class Applications implements AutoCloseable {
    /** The default, with which an application behaves as if the module for calls were not on the class path. */
    static final String WITHOUT_CALLS = "spring.autoconfigure.exclude=" + GossipCallsAutoConfiguration.class.getName();

    /** Adds the module for calls. */
    static final String CALLS = "spring.autoconfigure.exclude=";

    /** Adds the module for calls, and switches its load balancer on. */
    static final String LOAD_BALANCER = "gossip.discovery.load-balancer.enabled=true";

    private static final List<String> DEFAULTS = List.of(
            WITHOUT_CALLS,
            "server.port=0",
            "gossip.discovery.bind.port=0",
            "gossip.discovery.shutdown.drain=50ms",
            "eureka.client.enabled=false",
            "gossip.discovery.enabled=true",
            "spring.cloud.gateway.server.webflux.enabled=false",
            "spring.cloud.loadbalancer.retry.enabled=false",
            "spring.main.banner-mode=off",
            "logging.level.root=warn");

    private final String cluster = "test-" + UUID.randomUUID();
    private final Deque<ConfigurableApplicationContext> contexts = new ArrayDeque<>();
    private String seed = "";
    private final List<String> common;

    /** Takes the properties that all applications get. */
    Applications(String... common) {
        this.common = List.of(common);
    }

    /** Starts an application with Spring MVC. */
    ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
        return start(WebApplicationType.SERVLET, name, source, properties);
    }

    /**
     * Starts an application.
     *
     * @param properties as {@code name=value}; they override the defaults. A name alone removes its
     *     default
     */
    ConfigurableApplicationContext start(WebApplicationType type, String name, Class<?> source, String... properties) {
        List<String> all = new ArrayList<>(DEFAULTS);
        all.add("spring.application.name=" + name);
        all.add("gossip.discovery.cluster=" + cluster);
        all.add("gossip.discovery.seeds=" + seed);
        if (BootLine.IS_BOOT_3) {
            // This gateway would also start in a reactive application, and fail.
            boolean isServlet = type == WebApplicationType.SERVLET;
            all.add("spring.cloud.gateway.server.webmvc.enabled=" + isServlet);
        }
        all.addAll(common);
        all.addAll(List.of(properties));
        if (all.contains(LOAD_BALANCER)) {
            all.add(CALLS);
        }
        Map<String, String> arguments = new LinkedHashMap<>();
        all.forEach(pair -> arguments.put(pair.split("=")[0], "--" + pair));
        arguments.values().removeIf(it -> !it.contains("="));
        ConfigurableApplicationContext context = new SpringApplicationBuilder(source)
                .web(type)
                .registerShutdownHook(false)
                .run(arguments.values().toArray(String[]::new));
        contexts.push(context);
        if (seed.isEmpty()) {
            context.getBeanProvider(NodeLifecycle.class)
                    .ifAvailable(
                            node -> seed = node.discovery().self().address().toString());
        }
        return context;
    }

    /** Stops an application without a leave message, as if its process had been killed. */
    static void kill(ConfigurableApplicationContext context) {
        stopServer(context);
        context.getBean(NodeLifecycle.class).close();
    }

    static void stopServer(ConfigurableApplicationContext context) {
        ((WebServerApplicationContext) context).getWebServer().stop();
    }

    /** Returns the port of the web server. */
    static String port(ConfigurableApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port");
    }

    @Override
    public void close() {
        contexts.forEach(ConfigurableApplicationContext::close);
    }
}
