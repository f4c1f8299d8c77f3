package io.gossipdiscovery.spring.registration;

import static io.gossipdiscovery.spring.settings.GossipDiscoveryProperties.PREFIX;
import static io.gossipdiscovery.spring.settings.InvalidGossipPropertyException.checked;

import io.gossipdiscovery.config.BindConfig;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.text.UrlParts;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.settings.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.settings.RegistrationProperties.Scheme;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Builds this application's service {@link Instance} from its properties. */
public final class ApplicationInstance {
    private static final String NAME = "spring.application.name";
    private static final String SERVICE_NAME = PREFIX + ".service-name";
    private static final String HOST = PREFIX + ".registration.host";

    /** Metadata key that Spring Cloud LoadBalancer reads to prefer instances of its own zone. */
    private static final String ZONE = "zone";

    private static final String REGION = "region";

    private ApplicationInstance() {}

    /**
     * Creates the service instance that this application registers. Its port is 0 if {@code
     * registration.port} is not set.
     *
     * @throws InvalidGossipPropertyException if the service name or the host is not valid in a URL
     */
    public static Instance create(
            GossipDiscoveryProperties properties, GossipConfig config, Environment environment) {
        String service = serviceName(properties, environment);
        String id =
                StringUtils.hasText(properties.instanceId())
                        ? properties.instanceId()
                        : service + "-" + UUID.randomUUID().toString().substring(0, 8);
        Integer port = properties.registration().port();
        Instance instance =
                checked(
                        PREFIX + ".instance-id",
                        () ->
                                Instance.of(
                                        service,
                                        id,
                                        host(properties, config),
                                        port == null ? 0 : port));
        return checked(
                PREFIX + ".metadata",
                () ->
                        instance.withStatus(InstanceStatus.STARTING)
                                .withSecure(isSecure(properties, environment))
                                .withVersion(
                                        environment.getProperty("spring.application.version", ""))
                                .withMetadata(metadata(properties, properties.metadata())));
    }

    /** Adds region and zone of this application to the metadata of one of its instances. */
    static SortedMap<String, String> metadata(
            GossipDiscoveryProperties properties, Map<String, String> given) {
        SortedMap<String, String> metadata = new TreeMap<>(given);
        if (StringUtils.hasText(properties.region())) {
            metadata.putIfAbsent(REGION, properties.region());
        }
        if (StringUtils.hasText(properties.zone())) {
            metadata.putIfAbsent(ZONE, properties.zone());
        }
        return metadata;
    }

    /**
     * Checks that callers can use the name as the host of a URI, and returns it.
     *
     * @param property the setting that supplied the name, for the error message
     * @throws InvalidGossipPropertyException if the name is missing or is not a valid host
     */
    static String requireHost(String property, @Nullable String name) {
        if (name == null || !UrlParts.isServiceName(name)) {
            throw notAHost(property, name);
        }
        return name;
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

    private static String serviceName(
            GossipDiscoveryProperties properties, Environment environment) {
        if (StringUtils.hasText(properties.serviceName())) {
            return requireHost(SERVICE_NAME, properties.serviceName());
        }
        String name = environment.getProperty(NAME);
        if (!StringUtils.hasText(name)) {
            throw new InvalidGossipPropertyException(
                    NAME,
                    "is not set, so callers could not find this application",
                    "Set it. If this application only calls others, set "
                            + PREFIX
                            + ".registration.enabled to false.");
        }
        return requireHost(NAME, name);
    }

    private static String host(GossipDiscoveryProperties properties, GossipConfig config) {
        String given = properties.registration().host();
        if (!StringUtils.hasText(given)) {
            BindConfig bind = config.bind();
            return bind.advertisedAddress().isEmpty() ? bind.address() : bind.advertisedAddress();
        }
        String host = given.indexOf(':') >= 0 ? given.replaceFirst("^\\[(.*)]$", "$1") : given;
        if (!UrlParts.isHost(host)) {
            throw notAHost(HOST, given);
        }
        return host;
    }

    private static boolean isSecure(GossipDiscoveryProperties properties, Environment environment) {
        Scheme given = properties.registration().scheme();
        return given == null
                ? ManagementMetadata.hasTls(environment, "server.ssl")
                : given == Scheme.HTTPS;
    }
}
