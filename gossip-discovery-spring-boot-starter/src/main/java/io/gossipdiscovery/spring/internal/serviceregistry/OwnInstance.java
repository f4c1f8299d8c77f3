package io.gossipdiscovery.spring.internal.serviceregistry;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.network.BindMapping;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import io.gossipdiscovery.spring.serviceregistry.RegisteredServer;
import io.gossipdiscovery.spring.serviceregistry.RegistrationCustomizer;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Builds the {@link Instance} that this application registers, from its properties and its running
 * web servers. Thread-safe.
 */
public final class OwnInstance implements ApplicationListener<ContextRefreshedEvent>, AopInfrastructureBean {
    private final ApplicationContext context;
    private final NodeLifecycle node;
    private final Supplier<List<RegistrationCustomizer>> customizers;
    private volatile @Nullable ApplicationContext management;
    private WebServer server = new WebServer(0, null, false, null);
    private @Nullable WebServer managementServer;
    private String suffix = randomSuffix();
    private @Nullable String lastHost;

    /** Whether the registration comes from the properties, not from a bean of the application. */
    private boolean isFromProperties;

    /**
     * The original instance from the application's own registration bean, if it defines one. The
     * registration is rebuilt from this value whenever the context starts, so that a restart does
     * not keep old values such as the previous port.
     */
    private @Nullable Instance given;

    /** The instance as of the latest start, without management metadata and customizations. */
    private @Nullable Instance started;

    public OwnInstance(
            ApplicationContext context, NodeLifecycle node, Supplier<List<RegistrationCustomizer>> customizers) {
        this.context = context;
        this.node = node;
        this.customizers = customizers;
    }

    /** Creates the registration from the properties, before the web server has started. */
    public GossipRegistration createRegistration(GossipDiscoveryProperties properties) {
        Instance instance = fromProperties(properties, WebServer.expected(context));
        synchronized (this) {
            isFromProperties = true;
        }
        return new GossipRegistration(instance);
    }

    /**
     * Creates the registration of an application that does not register itself, and therefore needs no valid name.
     */
    public GossipRegistration createUnregistered(GossipDiscoveryProperties properties) {
        String service = ApplicationInstance.serviceNameOrDefault(properties, context.getEnvironment());
        Instance instance = fromProperties(service, properties, WebServer.expected(context));
        return new GossipRegistration(instance);
    }

    /**
     * Creates the registration of an application in which gossip discovery is disabled. Falls back to the default
     * properties if the configured ones are invalid, because that may be why it was disabled.
     */
    public static GossipRegistration withoutNode(ApplicationContext context) {
        try {
            return withoutNode(context, Binder.get(context.getEnvironment()));
        } catch (BindException | InvalidGossipPropertyException e) {
            return withoutNode(context, new Binder(new MapConfigurationPropertySource()));
        }
    }

    private static GossipRegistration withoutNode(ApplicationContext context, Binder binder) {
        Environment environment = context.getEnvironment();
        var properties = binder.bindOrCreate(PREFIX, GossipDiscoveryProperties.class);
        Instance instance = ApplicationInstance.create(
                ApplicationInstance.serviceNameOrDefault(properties, environment),
                properties,
                environment,
                BindMapping.likeliestAddress(Address.of("127.0.0.1", 1)),
                WebServer.expected(context),
                randomSuffix());
        return new GossipRegistration(instance);
    }

    /** Remembers the child context in which Spring Boot runs the actuator's own server. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        ApplicationContext child = event.getApplicationContext();
        if (child.getParent() == context && (context.getId() + ":management").equals(child.getId())) {
            management = child;
        }
    }

    /**
     * Reads the addresses of the running web servers. The instance also gets a new id if the node's
     * IP address has changed since the previous start, as when the JVM is restored from a
     * checkpoint on another machine.
     */
    public synchronized void serversStarted() {
        ApplicationContext child = management;
        server = WebServer.running(context, "local.server.port");
        managementServer = child == null ? null : WebServer.running(child, "local.management.port");
        String host = node.address().host();
        suffix = lastHost == null || lastHost.equals(host) ? suffix : randomSuffix();
        lastHost = host;
    }

    /**
     * Builds the application's instance from the properties, the web servers and the customizers.
     * Its port is 0 if none is known.
     */
    public synchronized Instance describe(GossipRegistration main, GossipDiscoveryProperties properties) {
        Instance instance;
        if (isFromProperties) {
            instance = fromProperties(properties, server);
        } else {
            if (given == null) {
                given = main.instance();
            }
            instance = given.port() > 0 ? given : given.withPort(server.port());
        }
        started = instance;
        Instance whole = complete(instance);

        for (RegisteredServer other : context.getBeanProvider(RegisteredServer.class)) {
            other.addressProperty()
                    .ifPresent(property -> Binder.get(context.getEnvironment())
                            .bind(property, InetAddress.class)
                            .ifBound(it -> requireReachable(whole, property, Address.of(it, 1))));
        }
        requireReachable(whole, "server.address", server.address());
        return whole;
    }

    /** Builds the metadata of the running instance again, from changed properties. */
    public synchronized Map<String, String> metadata(GossipDiscoveryProperties properties) {
        Instance instance = Objects.requireNonNull(started);
        if (isFromProperties) {
            instance = instance.withMetadata(ApplicationInstance.metadata(properties, properties.metadata()));
        }
        return complete(instance).metadata();
    }

    /**
     * Checks the addresses of an instance of this application.
     *
     * @throws InvalidGossipPropertyException if other nodes would reject one of them
     */
    public void requireAllowedHost(Instance instance) {
        node.forbiddenHost(instance).ifPresent(reason -> {
            throw new InvalidGossipPropertyException(
                    PREFIX + ".registration",
                    "would be ignored by all other nodes: " + reason,
                    "Set " + PREFIX
                            + ".registration.host, or that metadata, to an address that other machines can reach. Or remove the property.");
        });
    }

    private Instance complete(Instance plain) {
        Instance instance =
                ManagementMetadata.addTo(plain, context.getEnvironment(), server, managementServer, node.address());
        for (RegistrationCustomizer customizer : customizers.get()) {
            instance = customizer.customize(instance);
        }
        return instance;
    }

    private Instance fromProperties(GossipDiscoveryProperties properties, WebServer server) {
        String service = ApplicationInstance.serviceName(properties, context.getEnvironment());
        return fromProperties(service, properties, server);
    }

    private Instance fromProperties(String service, GossipDiscoveryProperties properties, WebServer server) {
        return ApplicationInstance.create(
                service, properties, context.getEnvironment(), node.address(), server, suffix);
    }

    /**
     * Refuses to list the node's address for a server that listens on loopback, unless the application has chosen that host.
     *
     * @param own the address from the server's property, or null if the server listens on all addresses
     */
    private void requireReachable(Instance instance, String property, @Nullable Address own) {
        Address self = node.address();
        boolean isChosen = !isFromProperties
                || StringUtils.hasText(Binder.get(context.getEnvironment())
                        .bind(PREFIX + ".registration.host", String.class)
                        .orElse(""));
        if (own != null
                && own.isLoopback()
                && !self.isLoopback()
                && !isChosen
                && instance.host().equals(self.host())) {
            throw new InvalidGossipPropertyException(
                    property,
                    "is %s, which only this machine can reach, but other applications would call %s"
                            .formatted(own.host(), self.host()),
                    "Remove it. If a proxy forwards the calls, set %s.registration.host to its address. If nobody calls this application, set %s.registration.enabled to false."
                            .formatted(PREFIX, PREFIX));
        }
    }

    static String randomSuffix() {
        return UUID.randomUUID().toString().substring(0, 8);
    }
}
