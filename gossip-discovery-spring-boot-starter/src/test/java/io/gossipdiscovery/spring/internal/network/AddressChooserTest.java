package io.gossipdiscovery.spring.internal.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.commons.util.InetUtilsProperties;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;

/** Needs a machine with an IPv4 address other than loopback. */
class AddressChooserTest {
    private static final Address WILDCARD = Address.of("0.0.0.0", 1);

    private Address own;

    @BeforeEach
    void findOwnAddress() throws SocketException {
        Optional<InetAddress> found =
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(Inet4Address.class::isInstance)
                        .filter(address -> !address.isLoopbackAddress())
                        .findFirst();
        assumeTrue(found.isPresent());
        own = Address.of(found.get(), 1);
    }

    @Test
    void theRouteToTheFirstSeedDecides() {
        AddressChooser chooser = new AddressChooser(new InetUtilsProperties());

        assertThat(chooser.choose(WILDCARD, List.of(own.withPort(7946).toString()))).isEqualTo(own);
    }

    @Test
    void springCloudDecidesIfItIsConfigured() {
        InetUtilsProperties inetUtils = new InetUtilsProperties();
        inetUtils.setPreferredNetworks(List.of(own.host()));

        assertThat(new AddressChooser(inetUtils).choose(WILDCARD, List.of("127.0.0.1:7946")))
                .isEqualTo(own);
    }

    @Test
    void aSeedOnLoopbackTellsNoRoute() {
        AddressChooser chooser = new AddressChooser(new InetUtilsProperties());

        assertThat(chooser.choose(WILDCARD, List.of("127.0.0.1:7946")).isLoopback()).isFalse();
    }

    @Test
    void loopbackIsRefused() {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> AddressChooser.usable(InetAddress.getLoopbackAddress()))
                .withMessageStartingWith("gossip.discovery.advertise.address is not set");
    }
}
