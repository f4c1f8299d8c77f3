package io.gossipdiscovery.spring.internal.serviceregistry;

import static io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException.checked;
import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.ServiceProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.util.StringUtils;

/** Creates the registrations of {@code gossip.discovery.services}, such as a gRPC server. */
public final class AdditionalServices {
    private static final Set<String> SCHEMES_WITH_TLS = Set.of("https", "grpcs", "wss");

    private AdditionalServices() {}

    /**
     * Creates a registration for each entry of {@code gossip.discovery.services}.
     *
     * @param main the application's main instance, which supplies the host, version and default id
     * @throws InvalidGossipPropertyException if a service is invalid
     */
    public static List<GossipRegistration> create(GossipDiscoveryProperties properties, Instance main) {
        List<GossipRegistration> registrations = new ArrayList<>();
        Set<Instance.Key> keys = new HashSet<>(Set.of(main.key()));
        for (ServiceProperties service : properties.services()) {
            String property = PREFIX + ".services[" + registrations.size() + "]";
            String name = ApplicationInstance.requireHost(property + ".name", service.name());
            if (service.port() < 1 || service.port() > 65535) {
                throw new InvalidGossipPropertyException(
                        property + ".port",
                        "is " + service.port() + ", which is not a port",
                        "Write the port of the service, 1 to 65535.");
            }
            String id = StringUtils.hasText(service.id()) ? service.id().strip() : main.id();
            String scheme = service.scheme().strip().toLowerCase(Locale.ROOT);
            Map<String, String> metadata = new TreeMap<>(service.metadata());
            metadata.put(GossipServiceInstance.SCHEME, scheme);
            GossipRegistration registration = checked(
                    property,
                    () -> new GossipRegistration(Instance.of(name, id, main.host(), service.port())
                            .withSecure(SCHEMES_WITH_TLS.contains(scheme))
                            .withVersion(main.version())
                            .withMetadata(ApplicationInstance.metadata(properties, metadata))));
            if (!keys.add(registration.instance().key())) {
                throw new InvalidGossipPropertyException(
                        property + ".id",
                        "is '" + id + "', like another instance of '" + name + "'",
                        "Give each instance of a service its own id.");
            }
            registrations.add(registration);
        }
        return registrations;
    }
}
