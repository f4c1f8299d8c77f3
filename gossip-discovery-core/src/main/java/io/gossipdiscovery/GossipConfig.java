package io.gossipdiscovery;

import static io.gossipdiscovery.internal.config.Setting.BYTES_PER_SECOND;
import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_MODE;
import static io.gossipdiscovery.internal.config.Setting.FAN_OUT;
import static io.gossipdiscovery.internal.config.Setting.FROZEN_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PACKET_BYTES;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_CONFIRMATIONS;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.config.SettingName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of a node in plain Java. A Spring application uses the properties below {@code
 * gossip.discovery} instead.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.builder()
 *         .cluster("shop")
 *         .bind("0.0.0.0", 7946)
 *         .seeds("10.0.0.8:7946", "10.0.0.9:7946")
 *         .keyFile(Path.of("/etc/gossip/key"))
 *         .build();
 * }</pre>
 *
 * <p>Immutable. The result of {@link #toString} contains no key, so it is safe to log.
 *
 * @since 0.1.0
 */
@UnstableApi
public final class GossipConfig {

    private final NodeConfig settings;

    private GossipConfig(NodeConfig settings) {
        this.settings = settings;
    }

    /** Returns a builder with the defaults: a node on any free loopback port, without seeds, and with the key in {@code ~/.gossip-discovery.key}, which is created when it is first needed. */
    public static Builder builder() {
        return new Builder();
    }

    NodeConfig settings() {
        return settings;
    }

    @Override
    public String toString() {
        return settings.toString();
    }

    /**
     * Builds a {@link GossipConfig}. The methods can be called in any order. If a value is out of
     * range, they throw an {@link IllegalArgumentException} that names the setting.
     *
     * <p>The default timings suit a cluster in one data center or across regions, and a later
     * release may improve them. A builder is not thread-safe.
     */
    @UnstableApi
    public static final class Builder {

        private NodeConfig settings = NodeConfig.lan()
                .names(Map.ofEntries(
                        Map.entry(SettingName.CLUSTER, "cluster()"),
                        Map.entry(SettingName.SEEDS, "seeds()"),
                        Map.entry(SettingName.BIND_ADDRESS, "the address of bind()"),
                        Map.entry(SettingName.BIND_PORT, "the port of bind()"),
                        Map.entry(SettingName.ADVERTISE_ADDRESS, "the address of advertise()"),
                        Map.entry(SettingName.ADVERTISE_PORT, "the port of advertise()"),
                        Map.entry(SettingName.KEY, "keys()"),
                        Map.entry(SettingName.KEY_FILE, "keyFile()"),
                        Map.entry(SettingName.NO_ENCRYPTION, "withoutEncryption()")));

        private Builder() {}

        /**
         * Sets the name of the cluster, which has 1 to 128 bytes. Nodes of other clusters are
         * ignored. The default is {@code default}.
         */
        public Builder cluster(String name) {
            return use(settings.cluster(name));
        }

        /**
         * Sets where the node listens, for both UDP and TCP.
         *
         * @param address an IP address, or {@code 0.0.0.0} for all interfaces. Any address other
         *     than loopback requires a {@linkplain #keys key}
         * @param port the port, or 0 for any free port
         */
        public Builder bind(String address, int port) {
            return use(settings.bind(address, port));
        }

        /**
         * Sets where other nodes reach this one, for example behind NAT. By default, a node that
         * listens on all interfaces advertises the address from which it reaches its seeds.
         *
         * @param address an IP address
         * @param port the port, or 0 for the one that the node listens on
         */
        public Builder advertise(String address, int port) {
            return use(settings.bind(it -> it.withAdvertisedAddress(address).withAdvertisedPort(port)));
        }

        /**
         * Sets the nodes through which this node joins the cluster. One seed that answers is
         * enough, and the list may include the node itself.
         *
         * @param seeds each as {@code host}, {@code host:port}, {@code dns:name}, {@code srv:name} or
         *     {@code file:path}. The node resolves names and reads files periodically
         */
        public Builder seeds(String... seeds) {
            return use(settings.seeds(seeds));
        }

        /**
         * Sets facts about the node that all members can read, such as {@code zone} and {@code
         * region}.
         *
         * @param labels at most 256 entries and 16 KiB
         */
        public Builder labels(Map<String, String> labels) {
            return use(settings.labels(labels));
        }

        /**
         * Encrypts and authenticates all traffic between nodes. The node encrypts with the first
         * key and accepts all of them, which lets you rotate keys.
         *
         * @param keys each as 32 random bytes in Base64
         */
        public Builder keys(String... keys) {
            return use(settings.security(it -> it.withKeys(List.of(keys))));
        }

        /**
         * Reads the keys from a file with one key per line, and reloads the file when it changes.
         * This cannot be combined with {@link #keys}.
         */
        public Builder keyFile(Path file) {
            return use(settings.security(it -> it.withKeyFile(file.toString())));
        }

        /**
         * Lets the node run without a key, even beyond loopback. Anyone who reaches its port can then
         * register any service. This cannot be combined with a key.
         */
        public Builder withoutEncryption() {
            return use(settings.security(it -> it.withMode(SecurityMode.NONE)));
        }

        /**
         * Sets the number of random members that get updates in each gossip round, from 1 to 16.
         */
        public Builder fanOut(int members) {
            return set(FAN_OUT, members);
        }

        /** Sets whether the node pushes updates, pulls them, or does both, which is the default. */
        public Builder disseminationMode(DisseminationMode mode) {
            return set(DISSEMINATION_MODE, mode);
        }

        /** Sets the time between two gossip rounds, from 10 ms to 10 s. */
        public Builder disseminationInterval(Duration interval) {
            return set(DISSEMINATION_INTERVAL, interval);
        }

        /**
         * Sets the maximum size of a UDP packet with its encryption, from 512 to 1,400 bytes. The default of 1,292 fits
         * an MTU of 1,340, also with IPv6.
         */
        public Builder packetBytes(int bytes) {
            return set(PACKET_BYTES, bytes);
        }

        /**
         * Sets the rate above which the node delays updates, at least 16,384 bytes per second.
         * Probes are never delayed.
         */
        public Builder bytesPerSecond(int bytes) {
            return set(BYTES_PER_SECOND, bytes);
        }

        /**
         * Sets the minimum time between two anti-entropy exchanges that this node starts, from 50
         * ms to 10 min.
         */
        public Builder syncInterval(Duration interval) {
            return set(SYNC_INTERVAL, interval);
        }

        /**
         * Sets the time between two probes of the failure detector (SWIM §3.1), from 100 ms to 1
         * min.
         */
        public Builder probeInterval(Duration interval) {
            return set(PROBE_INTERVAL, interval);
        }

        /**
         * Sets the minimum time to wait for the reply to a ping, from 10 ms to a third of the probe
         * interval. On a slow network, the node waits longer by itself.
         */
        public Builder probeTimeout(Duration timeout) {
            return set(PROBE_TIMEOUT, timeout);
        }

        /**
         * Sets the number of lifelines, which are idle TCP connections to other nodes, from 0 to
         * 16. They close when a process ends, which reveals a crash immediately.
         */
        public Builder lifelines(int connections) {
            return set(LIFELINES, connections);
        }

        /**
         * Sets how long a member that is suspected of having failed has to reply before it is
         * declared dead, from 100 ms to 5 min. This time applies once enough nodes have confirmed
         * the suspicion (Lifeguard §IV-B). It should cover an ordinary pause of the JVM.
         */
        public Builder suspicionMinimum(Duration timeout) {
            return set(SUSPICION_MINIMUM, timeout);
        }

        /**
         * Sets how many other nodes must confirm a suspicion before {@link #suspicionMinimum}
         * applies, from 0 to 16. With fewer confirmations, the suspect gets more time.
         */
        public Builder suspicionConfirmations(int nodes) {
            return set(SUSPICION_CONFIRMATIONS, nodes);
        }

        /**
         * Sets the time after which a member that accepts connections but does not reply, such as a
         * paused process, is declared dead. It ranges from {@link #suspicionMinimum} to 1 h.
         */
        public Builder frozenTimeout(Duration timeout) {
            return set(FROZEN_TIMEOUT, timeout);
        }

        /**
         * Returns the settings. Later changes to this builder do not affect them.
         *
         * @throws IllegalArgumentException if two timings contradict each other
         */
        public GossipConfig build() {
            return new GossipConfig(settings.checked());
        }

        private <T> Builder set(Setting<T> setting, T value) {
            return use(settings.with(setting, value));
        }

        private Builder use(NodeConfig changed) {
            settings = changed;
            return this;
        }
    }
}
