package io.gossipdiscovery.spring.internal.node;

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
import static io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException.checked;
import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.config.InvalidSettingException;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.config.SettingName;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.spring.internal.network.BindMapping;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.Preset;
import io.gossipdiscovery.spring.properties.RegistrationProperties;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.util.StringUtils;

/** Builds the configuration of the node from the application's properties, and checks them. */
public final class ConfigMapping {
    /**
     * The prefix of a seed of the form {@code dns:name}. Such a seed is contacted on this node's
     * own port number, so all nodes must use the same port.
     */
    private static final String DNS = "dns:";

    private static final Map<SettingName, String> NAMES =
            Stream.of(SettingName.values()).collect(Collectors.toMap(it -> it, it -> PREFIX + "." + it.property()));

    private ConfigMapping() {}

    /**
     * Validates the Spring properties and converts them to the configuration of a node.
     *
     * @throws InvalidGossipPropertyException if a property is invalid
     */
    public static NodeConfig toConfig(GossipDiscoveryProperties properties, InetUtilsProperties inetUtils) {
        requireNotNegative(PREFIX + ".join.timeout", properties.join().waitingTime());
        requireNotNegative(PREFIX + ".shutdown.drain", properties.shutdown().drain());
        requireNotNegative(PREFIX + ".shutdown.grace", properties.shutdown().grace());
        requireNotNegative(
                PREFIX + ".load-balancer.ejection-time",
                properties.loadBalancer().ejectionTime());

        FallbackTemplate.expand(properties.loadBalancer().fallback(), "any");
        requireUsable(properties.registration());
        NodeConfig preset =
                preset(properties.preset(), BindMapping.bound(properties).isLoopback());
        List<String> seeds = seeds(properties);
        NodeConfig config = checked(PREFIX + ".cluster", () -> preset.cluster(properties.cluster()))
                .names(NAMES)
                .seeds(seeds)
                .bind(BindMapping.toConfig(properties, seeds, inetUtils))
                .labels(labels(properties))
                .security(SecurityMapping.toConfig(properties.security()));
        try {
            config.bind().requireUsable(config);
        } catch (BindConfig.UnusableAddressException e) {
            throw new InvalidGossipPropertyException(e.setting(), e.problem(), e.fix());
        }
        config = tuned(config, properties);
        SecurityMapping.requireValidKeys(config, properties.mode());
        return config;
    }

    /** Converts only the properties that a {@code NodeClient} needs: cluster, seeds and keys. */
    public static NodeConfig toReaderConfig(GossipDiscoveryProperties properties) {
        requireNotNegative(PREFIX + ".join.timeout", properties.join().waitingTime());
        NodeConfig config = checked(
                        PREFIX + ".cluster", () -> NodeConfig.local().cluster(properties.cluster()))
                .names(NAMES)
                .seeds(seeds(properties))
                .bind(it -> checked(PREFIX + ".bind.port", () -> it.withAdvertisedPort(ownPort(properties))))
                .security(SecurityMapping.toConfig(properties.security()));
        SecurityMapping.requireValidKeys(config, properties.mode());
        return config;
    }

    private static NodeConfig preset(Preset preset, boolean isLoopback) {
        return switch (preset) {
            case AUTO -> isLoopback ? NodeConfig.local() : NodeConfig.lan();
            case LOCAL -> NodeConfig.local();
            case LAN -> NodeConfig.lan();
        };
    }

    /** Overrides the values of the preset with those that the application has set. */
    private static NodeConfig tuned(NodeConfig preset, GossipDiscoveryProperties set) {
        try {
            NodeConfig config = override(preset, PROBE_INTERVAL, set.probe().interval());
            config = override(config, PROBE_TIMEOUT, set.probe().timeout());
            config = override(config, LIFELINES, set.probe().lifelines());
            config = override(config, SUSPICION_MINIMUM, set.suspicion().minimum());
            config = override(config, SUSPICION_CONFIRMATIONS, set.suspicion().confirmations());
            config = override(config, FROZEN_TIMEOUT, set.suspicion().frozenTimeout());
            config = override(config, FAN_OUT, set.dissemination().fanOut());
            config =
                    override(config, DISSEMINATION_INTERVAL, set.dissemination().interval());
            config = override(config, PACKET_BYTES, set.dissemination().packetBytes());
            config = override(config, DISSEMINATION_MODE, set.dissemination().mode());
            config = override(config, BYTES_PER_SECOND, set.dissemination().bytesPerSecond());
            config = override(config, SYNC_INTERVAL, set.sync().interval());
            return config.checked();
        } catch (InvalidSettingException e) {
            throw new InvalidGossipPropertyException(
                    PREFIX + "." + e.setting(),
                    e.problem(),
                    "Change it to a value within these bounds, or remove it to use the default.");
        }
    }

    private static <T> NodeConfig override(NodeConfig config, Setting<T> setting, @Nullable T value) {
        return value == null ? config : config.with(setting, value);
    }

    private static List<String> seeds(GossipDiscoveryProperties properties) {
        List<String> given = properties.seeds();
        return given == null
                ? DefaultSeeds.of(BindMapping.bound(properties))
                : seeds(PREFIX + ".seeds", given, properties);
    }

    /**
     * Returns the validated entries of {@code join.ready-seeds}. As with ordinary seeds, {@code
     * dns:name} is converted to {@code name:port}, using this node's port.
     *
     * @throws InvalidGossipPropertyException if an entry is invalid
     */
    public static List<String> readySeeds(GossipDiscoveryProperties properties) {
        return seeds(PREFIX + ".join.ready-seeds", properties.join().readySeeds(), properties);
    }

    private static List<String> seeds(String property, List<String> given, GossipDiscoveryProperties properties) {
        List<String> seeds = new ArrayList<>();
        for (int i = 0; i < given.size(); i++) {
            if (StringUtils.hasText(given.get(i))) {
                seeds.add(seed(property + "[" + i + "]", given.get(i).strip(), properties));
            }
        }
        return seeds;
    }

    private static String seed(String property, String text, GossipDiscoveryProperties properties) {
        if (text.startsWith(DNS) && ownPort(properties) == 0) {
            throw new InvalidGossipPropertyException(
                    property,
                    "names no port, and gossip.discovery.bind.port is 0, a random port",
                    "Write the seed as host:port, or set gossip.discovery.bind.port to the port that"
                            + " all nodes use.");
        }
        try {
            return Seeds.parse(text, ownPort(properties)).toString();
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(
                    property,
                    "is '" + text + "', which is not of the form host or host:port",
                    "Write a host name or IP address and an optional port, such as 10.0.0.8:7946 or"
                            + " [fd00::8]:7946. Other forms are dns:name for all addresses of a"
                            + " name, srv:name for DNS SRV records, and file:path for a file with"
                            + " one seed per line.");
        }
    }

    /**
     * Returns this node's advertised or configured port, for use with a {@code dns:name} seed. Such
     * a seed has no port, so all nodes are assumed to use the same one.
     */
    private static int ownPort(GossipDiscoveryProperties properties) {
        Integer bound = properties.bind().port();
        int advertised = properties.advertise().port();
        return advertised != 0 ? advertised : bound != null ? bound : DefaultSeeds.FIRST_PORT;
    }

    private static Map<String, String> labels(GossipDiscoveryProperties properties) {
        Map<String, String> labels = new TreeMap<>();
        label(labels, NodeMetadata.REGION, properties.region());
        label(labels, NodeMetadata.ZONE, properties.zone());
        return labels;
    }

    /** Validates the region or zone property and adds it to the node's labels, unless blank. */
    private static void label(Map<String, String> labels, String name, @Nullable String value) {
        if (StringUtils.hasText(value)) {
            Map<String, String> label = Map.of(name, value);
            labels.putAll(checked(
                    PREFIX + "." + name, () -> NodeConfig.lan().labels(label).labels()));
        }
    }

    private static void requireNotNegative(String property, Duration duration) {
        if (duration.isNegative()) {
            throw new InvalidGossipPropertyException(
                    property,
                    "is " + duration + ", but must not be negative",
                    "Write a duration such as 500ms, or 0s for none.");
        }
    }

    private static void requireUsable(RegistrationProperties registration) {
        if (registration.healthCheckInterval().toSeconds() < 1) {
            throw new InvalidGossipPropertyException(
                    PREFIX + ".registration.health-check-interval",
                    "is less than one second",
                    "Write a duration with its unit, such as 10s.");
        }
        Integer port = registration.port();
        if (port != null && (port < 1 || port > 65535)) {
            throw new InvalidGossipPropertyException(
                    PREFIX + ".registration.port",
                    "is " + port + ", which is not a port",
                    "Write the port at which callers reach this application, 1 to 65535.");
        }
    }
}
