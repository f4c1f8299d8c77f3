package io.gossipdiscovery.internal.config;

import static io.gossipdiscovery.internal.config.SettingName.ADVERTISE_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.BIND_ADDRESS;

import io.gossipdiscovery.config.StartFailedException.Reason;
import io.gossipdiscovery.model.Address;
import java.io.Serial;
import java.util.Objects;

/**
 * Where a node listens, and where others find it.
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
 */
public record BindConfig(String address, int firstPort, int lastPort, String advertisedAddress, int advertisedPort) {

    public BindConfig {
        if (address == null || address.isBlank()) {
            throw new IllegalArgumentException("bind.address must not be empty");
        }
        Setting.checkBetween("bind.port", firstPort, 0, 65535);
        Setting.checkBetween("the last bind.port", lastPort, firstPort, 65535);
        Setting.checkBetween("advertise.port", advertisedPort, 0, 65535);
        Objects.requireNonNull(advertisedAddress, "advertise.address");
    }

    /**
     * Sets the IP address to listen on. With a wildcard, the node listens on IPv4 and IPv6. Default
     * 127.0.0.1.
     */
    public BindConfig withAddress(String address) {
        return new BindConfig(address, firstPort, lastPort, advertisedAddress, advertisedPort);
    }

    /**
     * Sets the IP address at which other nodes reach this node. By default it is empty, and the
     * node advertises the address that it listens on.
     *
     * <p>If the node listens on a wildcard address, it defaults to the local address from which it
     * reaches its seeds. It may switch to a better address until it has found its first peer.
     * Instances that used the old address as their host then get the new one.
     */
    public BindConfig withAdvertisedAddress(String advertisedAddress) {
        return new BindConfig(address, firstPort, lastPort, advertisedAddress, advertisedPort);
    }

    /**
     * Sets the port that other nodes use. Default 0, which means the port that the node listens on.
     */
    public BindConfig withAdvertisedPort(int advertisedPort) {
        return new BindConfig(address, firstPort, lastPort, advertisedAddress, advertisedPort);
    }

    /**
     * Sets the range of ports, for UDP and TCP alike. The node takes the first free one. Default 0
     * to 0, which takes any free port.
     */
    public BindConfig withPorts(int first, int last) {
        return new BindConfig(address, first, last, advertisedAddress, advertisedPort);
    }

    /**
     * Returns whether only this machine can reach the node.
     *
     * @throws IllegalArgumentException if one of the addresses is not an IP address
     */
    public boolean isLoopback() {
        return Address.of(address, 1).isLoopback()
                && (advertisedAddress.isBlank()
                        || Address.of(advertisedAddress, 1).isLoopback());
    }

    /**
     * Checks that other nodes can use these IP addresses, and that only loopback goes without a key.
     *
     * @throws UnusableAddressException if they cannot, or if the key is missing
     */
    public void requireUsable(NodeConfig config) {
        requireUsable(config.name(BIND_ADDRESS), Address.of(address, 1), config);
        if (!advertisedAddress.isBlank()) {
            String setting = config.name(ADVERTISE_ADDRESS);
            Address advertised = Address.of(advertisedAddress, 1);
            if (advertised.isWildcard()) {
                throw badAddress(setting, "is " + advertised.host() + ", which is not the address of one machine");
            }
            requireUsable(setting, advertised, config);
        }
    }

    private static void requireUsable(String setting, Address address, NodeConfig config) {
        if (address.inet().isMulticastAddress()) {
            throw badAddress(setting, "is " + address.host() + ", a multicast address");
        }
        if (!address.isLoopback() && config.security().usesUserKey()) {
            String fix =
                    ("Set %s or %s to the same key in all applications. To stay on this machine instead, remove %s."
                                    + " If the network is protected otherwise, use %s, which lets everybody who reaches the port redirect calls. %s")
                            .formatted(
                                    config.name(SettingName.KEY_FILE),
                                    config.name(SettingName.KEY),
                                    setting,
                                    config.name(SettingName.NO_ENCRYPTION),
                                    SecurityConfig.HOW_TO_CREATE_KEY);
            String problem =
                    "is " + address.host() + ", which other machines can reach, but there is no key to encrypt packets";
            throw new UnusableAddressException(Reason.NOT_SECURED, setting, problem, fix);
        }
    }

    private static UnusableAddressException badAddress(String setting, String problem) {
        String fix = "Set it to an IP address of this machine at which other nodes reach this one, or remove it.";
        return new UnusableAddressException(Reason.BAD_ADDRESS, setting, problem, fix);
    }

    /** An address breaks a rule of {@link #requireUsable}. Its setting is spelled as the front end spells it. */
    public static final class UnusableAddressException extends InvalidSettingException {
        @Serial
        private static final long serialVersionUID = 1;

        private final Reason reason;
        private final String fix;

        private UnusableAddressException(Reason reason, String setting, String problem, String fix) {
            super(setting, problem);
            this.reason = reason;
            this.fix = fix;
        }

        public Reason reason() {
            return reason;
        }

        /** Returns what the user can do. */
        public String fix() {
            return fix;
        }
    }

    /** Returns the settings as the file for a bug report shows them. */
    @Override
    public String toString() {
        return "bind.address=%s, bind.port=%d-%d, advertise.address=%s, advertise.port=%d"
                .formatted(address, firstPort, lastPort, advertisedAddress, advertisedPort);
    }
}
