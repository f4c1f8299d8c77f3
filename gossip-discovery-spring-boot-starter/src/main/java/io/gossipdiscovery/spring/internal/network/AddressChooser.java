package io.gossipdiscovery.spring.internal.network;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spi.node.ThisMachine;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the address to advertise if this node listens on all interfaces.
 *
 * <p>The route to the first seed shows which interface leads to other nodes. If there is no such
 * route, or if {@code spring.cloud.inetutils} selects interfaces or networks, Spring Cloud's {@link
 * InetUtils} chooses the address.
 */
final class AddressChooser {
    private static final Logger log = LoggerFactory.getLogger(AddressChooser.class);

    private final InetUtilsProperties inetUtils;

    AddressChooser(InetUtilsProperties inetUtils) {
        this.inetUtils = inetUtils;
    }

    /**
     * Chooses the address that other nodes use to reach this node when it listens on all network
     * interfaces.
     *
     * @param bound wildcard address that the node listens on; determines whether IPv6 can be used
     * @throws InvalidGossipPropertyException if this machine has no address except loopback
     */
    Address choose(Address bound, List<String> seeds) {
        Optional<Address> route =
                seeds.stream()
                        .findFirst()
                        .filter(seed -> !isConfigured())
                        .flatMap(seed -> ThisMachine.addressTowards(seed, bound));
        Address chosen = route.orElseGet(this::firstAddress);
        log.info(
                "Other nodes reach this one at {} ({}). Set gossip.discovery.advertise.address to use"
                        + " another address.",
                chosen.host(),
                route.isPresent() ? "route to seed " + seeds.get(0) : "spring.cloud.inetutils");
        return chosen;
    }

    private boolean isConfigured() {
        return inetUtils.isUseOnlySiteLocalInterfaces()
                || !inetUtils.getIgnoredInterfaces().isEmpty()
                || !inetUtils.getPreferredNetworks().isEmpty();
    }

    private Address firstAddress() {
        try (InetUtils utils = new InetUtils(inetUtils)) {
            return usable(utils.findFirstNonLoopbackAddress());
        }
    }

    static Address usable(@Nullable InetAddress first) {
        if (first == null || first.isLoopbackAddress()) {
            throw new InvalidGossipPropertyException(
                    BindMapping.ADVERTISE_ADDRESS,
                    "is not set, and spring.cloud.inetutils finds no address of this machine"
                            + " except loopback",
                    "Set it to the IP address at which other nodes reach this one.");
        }
        return Address.of(first, 1);
    }
}
