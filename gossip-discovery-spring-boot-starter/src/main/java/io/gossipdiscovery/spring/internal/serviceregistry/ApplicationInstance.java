package io.gossipdiscovery.spring.internal.serviceregistry;

import static io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException.checked;
import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.UrlParts;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.discovery.SpringMetadata;
import io.gossipdiscovery.spring.internal.network.BindMapping;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.RegistrationProperties.Scheme;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Builds this application's service {@link Instance} from its properties. */
final class ApplicationInstance {
    private static final String NAME = "spring.application.name";
    private static final String SERVICE_NAME = PREFIX + ".service-name";
    private static final String HOST = PREFIX + ".registration.host";

    /** Metadata key that Spring Cloud LoadBalancer reads to prefer instances of its own zone. */
    private static final String ZONE = "zone";

    private static final String REGION = "region";

    private ApplicationInstance() {}

    /**
     * Creates the service instance that this application registers.
     *
     * @param node the address at which other nodes reach this one
     * @param suffix makes the id unique, unless {@code instance-id} is set
     * @throws InvalidGossipPropertyException if the host is not valid in a URL
     */
    static Instance create(
            String service,
            GossipDiscoveryProperties properties,
            Environment environment,
            Address node,
            WebServer server,
            String suffix) {
        String id = StringUtils.hasText(properties.instanceId()) ? properties.instanceId() : service + "-" + suffix;
        Integer port = properties.registration().port();
        Instance instance = checked(
                PREFIX + ".instance-id",
                () -> Instance.of(
                        service,
                        Limits.cleanName("the id", id),
                        host(properties, node, server),
                        port == null ? server.port() : port));
        return checked(
                PREFIX + ".metadata",
                () -> instance.withSecure(isSecure(properties, server))
                        .withVersion(environment
                                .getProperty("spring.application.version", "")
                                .strip())
                        .withMetadata(metadata(properties, properties.metadata())));
    }

    /** Adds region and zone to the metadata of an instance. */
    static SortedMap<String, String> metadata(GossipDiscoveryProperties properties, Map<String, String> given) {
        SortedMap<String, String> metadata = new TreeMap<>(given);
        // Restore the key API_VERSION, which Spring Boot turns into api.version if it comes from an
        // environment variable.
        Optional.ofNullable(given.get("api.version")).ifPresent(it -> metadata.putIfAbsent("API_VERSION", it));
        if (StringUtils.hasText(properties.region())) {
            metadata.putIfAbsent(REGION, properties.region());
        }
        if (StringUtils.hasText(properties.zone())) {
            metadata.putIfAbsent(ZONE, properties.zone());
        }
        List.of(REGION, ZONE, Instance.PROBE).forEach(it -> metadata.computeIfPresent(it, Limits::cleanName));
        SpringMetadata.check(metadata);
        return metadata;
    }

    /**
     * Checks that callers can use the name as the host of a URI, and returns it without white space around it.
     *
     * @param property the property that supplied the name, for the error message
     * @throws InvalidGossipPropertyException if the name is missing or is not a valid host
     */
    static String requireHost(String property, @Nullable String name) {
        if (name == null || !UrlParts.isServiceName(name.strip())) {
            throw notAHost(property, name);
        }
        return name.strip();
    }

    private static InvalidGossipPropertyException notAHost(String property, @Nullable String name) {
        return new InvalidGossipPropertyException(
                property,
                StringUtils.hasText(name)
                        ? "is '" + name + "', which callers cannot use as the host in http://host/"
                        : "is not set",
                "Use letters, digits, '-' and '.'. The first and the last character must be a"
                        + " letter or a digit, and a letter must follow the last '.'.");
    }

    /** Returns the service name if it is valid, and otherwise Spring Boot's default name. */
    static String serviceNameOrDefault(GossipDiscoveryProperties properties, Environment environment) {
        try {
            return serviceName(properties, environment);
        } catch (InvalidGossipPropertyException e) {
            return "application";
        }
    }

    static String serviceName(GossipDiscoveryProperties properties, Environment environment) {
        if (StringUtils.hasText(properties.serviceName())) {
            return requireHost(SERVICE_NAME, properties.serviceName());
        }
        String name = environment.getProperty(NAME);
        if (!StringUtils.hasText(name)) {
            throw new InvalidGossipPropertyException(
                    NAME,
                    "is not set, so callers could not find this application",
                    "Set it. If this application only calls others, set " + PREFIX + ".registration.enabled to false.");
        }
        return requireHost(NAME, name);
    }

    private static String host(GossipDiscoveryProperties properties, Address node, WebServer server) {
        String given = properties.registration().host();
        if (!StringUtils.hasText(given)) {
            Address own = server.address();
            return own != null && isReachable(own, node) ? own.host() : node.host();
        }
        String host = given.strip().replaceFirst("^\\[(.*:.*)]$", "$1");
        if (!UrlParts.isHost(host)) {
            throw notAHost(HOST, given);
        }
        return host;
    }

    /**
     * Returns whether other nodes can connect to the address that a server listens on. They cannot
     * if it is a loopback or link-local address, or if this node is behind a NAT. If this node
     * itself advertises a loopback address, the whole cluster runs on this machine, so any address
     * is accepted.
     */
    static boolean isReachable(Address server, Address node) {
        return node.isLoopback()
                || !server.isLoopback() && !server.inet().isLinkLocalAddress() && BindMapping.isThisMachine(node);
    }

    private static boolean isSecure(GossipDiscoveryProperties properties, WebServer server) {
        Scheme given = properties.registration().scheme();
        return given == null ? server.isSecure() : given == Scheme.HTTPS;
    }
}
