package io.gossipdiscovery.internal.config;

import static io.gossipdiscovery.internal.config.Setting.FROZEN_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.JOIN_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.REJOIN_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SYNC_QUIET;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The settings of a node. Immutable. Start with a preset and override what differs. Each setter
 * returns a modified copy. A value out of range causes an {@link IllegalArgumentException} that
 * names the setting.
 *
 * <pre>{@code
 * NodeConfig config = NodeConfig.lan()
 *         .cluster("shop")
 *         .bind("10.0.0.7", 7946)
 *         .seeds("10.0.0.8:7946", "seeds.example:7946")
 *         .with(Setting.PROBE_TIMEOUT, Duration.ofMillis(300));
 * }</pre>
 */
public record NodeConfig(
        String cluster,
        BindConfig bind,
        List<String> seeds,
        SortedMap<String, String> labels,
        SecurityConfig security,
        Map<Setting<?>, Object> tuning,
        Map<SettingName, String> names) {

    public NodeConfig {
        cluster = cluster == null ? "" : Limits.cleanName("cluster", cluster);
        if (cluster.isBlank() || Limits.utf8Length(cluster) > Limits.NAME_BYTES) {
            throw new IllegalArgumentException("cluster must be a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        Objects.requireNonNull(bind, "bind");
        seeds = List.copyOf(seeds);
        labels = Limits.checkMetadata("labels", labels);
        Objects.requireNonNull(security, "security");
        tuning = Map.copyOf(tuning);
        names = Map.copyOf(names);
    }

    /**
     * Returns settings for several machines, in one data center or in several regions. An
     * unresponsive host is declared dead in about 4 s.
     */
    public static NodeConfig lan() {
        return new NodeConfig(
                "default",
                new BindConfig("127.0.0.1", 0, 0, "", 0),
                List.of(),
                new TreeMap<>(),
                new SecurityConfig(SecurityMode.AUTO, List.of(), ""),
                Setting.defaults(),
                Map.of());
    }

    /** Returns settings for one machine, with shorter timeouts than {@link #lan()}. */
    public static NodeConfig local() {
        return lan().with(PROBE_INTERVAL, Duration.ofMillis(500))
                .with(PROBE_TIMEOUT, Duration.ofMillis(150))
                .with(SUSPICION_MINIMUM, Duration.ofMillis(1500))
                .with(SYNC_QUIET, Duration.ofMillis(200))
                .with(SYNC_INTERVAL, Duration.ofMillis(500))
                .with(JOIN_INTERVAL, Duration.ofMillis(500))
                .with(REJOIN_INTERVAL, Duration.ofSeconds(1));
    }

    /**
     * Sets the name of the cluster, 1 to 128 bytes. Nodes of other clusters are ignored. White space around the name is
     * removed, and quotes or an unresolved placeholder are refused. Default {@code default}.
     */
    public NodeConfig cluster(String cluster) {
        return new NodeConfig(cluster, bind, seeds, labels, security, tuning, names);
    }

    /**
     * Sets the nodes to contact when joining, each as {@code host:port}, {@code srv:name} or {@code
     * file:path}. The node resolves them periodically. They may include its own address. Default
     * none.
     */
    public NodeConfig seeds(List<String> seeds) {
        return new NodeConfig(cluster, bind, seeds, labels, security, tuning, names);
    }

    /** Sets the seeds, as {@link #seeds(List)} does. */
    public NodeConfig seeds(String... seeds) {
        return seeds(List.of(seeds));
    }

    /**
     * Sets facts about the node, such as {@link NodeMetadata#ZONE}. At most 256 entries and 16 KiB.
     * Default none.
     */
    public NodeConfig labels(Map<String, String> labels) {

        Map<String, String> clean = new HashMap<>(labels);
        clean.computeIfPresent(NodeMetadata.REGION, Limits::cleanName);
        clean.computeIfPresent(NodeMetadata.ZONE, Limits::cleanName);
        return new NodeConfig(cluster, bind, seeds, Limits.checkMetadata("labels", clean), security, tuning, names);
    }

    /** Sets where the node listens, and where others find it. */
    public NodeConfig bind(BindConfig bind) {
        return new NodeConfig(cluster, bind, seeds, labels, security, tuning, names);
    }

    /**
     * Changes where the node listens, and where others find it. The function gets the current
     * settings.
     */
    public NodeConfig bind(UnaryOperator<BindConfig> change) {
        return bind(change.apply(bind));
    }

    /** Sets the IP address and port to listen on. Port 0 selects any free port. */
    public NodeConfig bind(String address, int port) {
        return bind(bind.withAddress(address).withPorts(port, port));
    }

    /** Sets how packets are encrypted. */
    public NodeConfig security(SecurityConfig security) {
        return new NodeConfig(cluster, bind, seeds, labels, security, tuning, names);
    }

    /** Changes how packets are encrypted. The function gets the current settings. */
    public NodeConfig security(UnaryOperator<SecurityConfig> change) {
        return security(change.apply(security));
    }

    /**
     * Encrypts all packets with a key, written as 32 random bytes in base64. Replaces other keys.
     */
    public NodeConfig key(String key) {
        return security(new SecurityConfig(SecurityMode.AUTO, List.of(key), ""));
    }

    /** Sets how the front end spells the settings that it has. */
    public NodeConfig names(Map<SettingName, String> names) {
        return new NodeConfig(cluster, bind, seeds, labels, security, tuning, names);
    }

    /** Returns how a message names a setting. */
    public String name(SettingName setting) {
        return names.getOrDefault(setting, setting.property());
    }

    /** Fills a setting into the format of some advice. The result is empty if the front end lacks the setting. */
    public String advice(String format, SettingName setting) {
        return names.containsKey(setting) ? format.formatted(name(setting)) : "";
    }

    /** Changes one setting. It is compared with the others only in {@link #checked}. */
    public <T> NodeConfig with(Setting<T> setting, T value) {
        setting.check(value);
        Map<Setting<?>, Object> next = new HashMap<>(tuning);
        next.put(setting, value);
        return new NodeConfig(cluster, bind, seeds, labels, security, next, names);
    }

    @SuppressWarnings("unchecked") // with() stores only values of the setting's type
    public <T> T get(Setting<T> setting) {
        return (T) Objects.requireNonNull(tuning.get(setting));
    }

    public long nanos(Setting<Duration> setting) {
        return get(setting).toNanos();
    }

    /**
     * Checks the settings that depend on each other, and returns this object. This is a separate
     * step, so that they can be set in any order.
     */
    public NodeConfig checked() {
        if (nanos(PROBE_TIMEOUT) * get(PROBE_ATTEMPTS) > nanos(PROBE_INTERVAL)) {
            throw tooShort(PROBE_INTERVAL, get(PROBE_ATTEMPTS) + " times ", PROBE_TIMEOUT);
        }
        if (nanos(SUSPICION_MINIMUM) > nanos(FROZEN_TIMEOUT)) {
            throw tooShort(FROZEN_TIMEOUT, "", SUSPICION_MINIMUM);
        }
        return this;
    }

    private InvalidSettingException tooShort(Setting<?> setting, String factor, Setting<?> other) {
        return new InvalidSettingException(
                setting.toString(),
                "must be at least %s%s (%s), but is %s"
                        .formatted(factor, other, Setting.text(get(other)), Setting.text(get(setting))));
    }

    /**
     * Returns the settings that should be equal on all nodes, such as {@code probe.interval=1s}.
     * The values are formatted for display, and never include an encryption key.
     */
    public SortedMap<String, String> sharedSettings() {
        SortedMap<String, String> all = new TreeMap<>();
        all.put("security.mode", Setting.text(security.mode()));
        all.put("security.has-key", Setting.text(security.hasKey()));
        tuning.forEach((setting, value) -> all.put(setting.toString(), Setting.text(value)));
        return Collections.unmodifiableSortedMap(all);
    }
}
