package io.gossipdiscovery.spring.internal.network;

import static io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException.checked;

import io.gossipdiscovery.internal.common.UrlParts;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.util.StringUtils;

/**
 * Determines where this node listens and which address other nodes use, from the properties {@code
 * bind} and {@code advertise}.
 */
public final class BindMapping {
    static final String BIND_ADDRESS = "gossip.discovery.bind.address";
    static final String ADVERTISE_ADDRESS = "gossip.discovery.advertise.address";

    private final GossipDiscoveryProperties properties;
    private final Address bound;

    private BindMapping(GossipDiscoveryProperties properties) {
        this.properties = properties;
        this.bound = bound(properties);
    }

    /**
     * Returns the IP address set in {@code bind.address}. The port of the result has no meaning.
     *
     * @throws InvalidGossipPropertyException if the property does not resolve to an IP address
     */
    public static Address bound(GossipDiscoveryProperties properties) {
        return resolve(BIND_ADDRESS, properties.bind().address());
    }

    /**
     * Determines the addresses and ports that the node listens on and advertises to other nodes.
     *
     * @throws InvalidGossipPropertyException if other nodes could not reach this one, or if this
     *     node could not reach its seeds
     */
    public static BindConfig toConfig(
            GossipDiscoveryProperties properties, List<String> seeds, InetUtilsProperties inetUtils) {
        return new BindMapping(properties).toConfig(seeds, inetUtils);
    }

    private BindConfig toConfig(List<String> seeds, InetUtilsProperties inetUtils) {
        Address advertised = advertised(inetUtils);
        requireReachable(advertised, seeds);
        boolean isDetected = advertised.equals(bound)
                && !(bound.isWildcard()
                        && StringUtils.hasText(properties.advertise().address()));
        Integer port = properties.bind().port();
        int advertisedPort = properties.advertise().port();
        boolean isAdvertisedPort = advertisedPort >= 0 && advertisedPort <= 65535;
        return checked(
                isAdvertisedPort ? "gossip.discovery.bind.port" : "gossip.discovery.advertise.port",
                () -> NodeConfig.lan()
                        .bind()
                        .withAddress(bound.host())
                        .withPorts(
                                port != null ? port : DefaultSeeds.FIRST_PORT,
                                port != null ? port : DefaultSeeds.LAST_PORT)
                        .withAdvertisedAddress(isDetected ? "" : advertised.host())
                        .withAdvertisedPort(advertisedPort));
    }

    /**
     * Returns the address to advertise to other nodes, or the wildcard address if the node should
     * detect it by itself.
     */
    private Address advertised(InetUtilsProperties inetUtils) {
        String set = properties.advertise().address();
        if (!StringUtils.hasText(set)) {
            return bound.isWildcard() && selectsInterfaces(inetUtils) ? selected(inetUtils) : bound;
        }
        Address advertised = resolve(ADVERTISE_ADDRESS, set);
        if (!isReachableFromHere(advertised)) {
            throw new InvalidGossipPropertyException(
                    ADVERTISE_ADDRESS,
                    "is " + advertised.host() + ", but " + BIND_ADDRESS + " is " + bound.host(),
                    "Use IPv4 for both or IPv6 for both, or set gossip.discovery.bind.address to"
                            + " 0.0.0.0 to listen on both.");
        }
        return advertised;
    }

    private static boolean selectsInterfaces(InetUtilsProperties inetUtils) {
        return inetUtils.isUseOnlySiteLocalInterfaces()
                || !inetUtils.getIgnoredInterfaces().isEmpty()
                || !inetUtils.getPreferredNetworks().isEmpty();
    }

    private static Address selected(InetUtilsProperties inetUtils) {
        try (InetUtils utils = new InetUtils(inetUtils)) {
            InetAddress first = utils.findFirstNonLoopbackAddress();
            if (first == null || first.isLoopbackAddress() || first.isLinkLocalAddress()) {
                throw new InvalidGossipPropertyException(
                        ADVERTISE_ADDRESS,
                        "is not set, and spring.cloud.inetutils selects no address that other machines can use",
                        "Set it to the IP address at which other nodes reach this one, or change spring.cloud.inetutils.");
            }
            return Address.of(first, 1);
        }
    }

    /**
     * Throws if this node cannot exchange packets with any seed. Examples are an IPv4 node with
     * IPv6 seeds, or a node on loopback with seeds on other machines. Names are not checked, because their
     * addresses may change.
     */
    private void requireReachable(Address advertised, List<String> seeds) {
        Seeds parsed = Seeds.parse(seeds);
        List<Address> literals = parsed.isLiteral() ? parsed.resolve() : List.of();
        if (literals.isEmpty()) {
            return;
        }
        if (literals.stream().noneMatch(this::isReachableFromHere)) {
            throw new InvalidGossipPropertyException(
                    "gossip.discovery.seeds",
                    "cannot be reached from " + BIND_ADDRESS + " " + bound.host() + ": " + seeds,
                    "Use IPv4 for both or IPv6 for both.");
        }
        if (advertised.isLoopback() && literals.stream().noneMatch(BindMapping::isThisMachine)) {
            throw new InvalidGossipPropertyException(
                    bound.isLoopback() ? BIND_ADDRESS : ADVERTISE_ADDRESS,
                    "is "
                            + advertised.host()
                            + ", which only this machine can reach, but all gossip.discovery.seeds"
                            + " are on other machines: "
                            + seeds,
                    "Set it to an address that the seeds can reach, and set gossip.discovery.security.key.");
        }
    }

    /** Returns whether the bound socket supports the address's IP version (IPv4 or IPv6). */
    private boolean isReachableFromHere(Address address) {
        return bound.isWildcard() || address.isV4() == bound.isV4();
    }

    /** Returns whether a network interface of this machine has the IP address. */
    public static boolean isThisMachine(Address address) {
        return OwnAddresses.has(address);
    }

    /** Returns the address at which other machines most likely reach this one, or the given default if there is none. */
    public static Address likeliestAddress(Address otherwise) {
        return OwnAddresses.likeliestAddress().orElse(otherwise);
    }

    private static Address resolve(String property, String value) {
        String host = value.trim();
        try {
            // InetAddress alone would also accept an empty value, and incomplete ones such as 10.1.
            return UrlParts.isHost(host) ? Address.of(InetAddress.getByName(host), 1) : Address.of(host, 1);
        } catch (IllegalArgumentException | UnknownHostException e) {
            throw new InvalidGossipPropertyException(
                    property,
                    "is '" + value + "', which is neither an IP address nor a known host name",
                    "Write an IPv4 or IPv6 address such as 127.0.0.1, or a name that resolves to one.");
        }
    }
}
