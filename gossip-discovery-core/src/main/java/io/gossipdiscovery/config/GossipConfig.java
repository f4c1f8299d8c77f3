package io.gossipdiscovery.config;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collections;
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
 * GossipConfig config = GossipConfig.lan()
 *         .cluster("shop")
 *         .bind("10.0.0.7", 7946)
 *         .seeds("10.0.0.8:7946", "seeds.example:7946")
 *         .probe(probe -> probe.withTimeout(Duration.ofMillis(300)));
 * }</pre>
 */
public final class GossipConfig {
    private final String cluster;
    private final BindConfig bind;
    private final List<String> seeds;
    private final SortedMap<String, String> labels;
    private final SecurityConfig security;
    private final ProbeConfig probe;
    private final SuspicionConfig suspicion;
    private final DisseminationConfig dissemination;
    private final SyncConfig sync;

    private GossipConfig(
            String cluster,
            BindConfig bind,
            List<String> seeds,
            Map<String, String> labels,
            SecurityConfig security,
            ProbeConfig probe,
            SuspicionConfig suspicion,
            DisseminationConfig dissemination,
            SyncConfig sync) {
        if (cluster == null
                || cluster.isBlank()
                || Limits.utf8Length(cluster) > Limits.NAME_BYTES) {
            throw new IllegalArgumentException(
                    "cluster must be a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        probe.checkTogether();
        suspicion.checkTogether();
        this.cluster = cluster;
        this.bind = Objects.requireNonNull(bind, "bind");
        this.seeds = List.copyOf(seeds);
        this.labels = Limits.checkMetadata("labels", labels);
        this.security = Objects.requireNonNull(security, "security");
        this.probe = probe;
        this.suspicion = suspicion;
        this.dissemination = Objects.requireNonNull(dissemination, "dissemination");
        this.sync = Objects.requireNonNull(sync, "sync");
    }

    /**
     * Returns settings for several machines, in one data centre or in several regions. An
     * unresponsive host is declared dead in about 4 s.
     */
    public static GossipConfig lan() {
        return new GossipConfig(
                "default",
                new BindConfig("127.0.0.1", 0, 0, "", 0),
                List.of(),
                new TreeMap<>(),
                new SecurityConfig(SecurityMode.AUTO, List.of(), ""),
                new ProbeConfig(Duration.ofSeconds(1), Duration.ofMillis(200), 3, 3, 8, 3),
                suspicion(Duration.ofSeconds(2)),
                new DisseminationConfig(
                        3,
                        Duration.ofMillis(15),
                        Duration.ofMillis(100),
                        3,
                        1400,
                        DisseminationMode.PUSH_PULL,
                        256_000),
                sync(Duration.ofMillis(300), Duration.ofSeconds(1), Duration.ofSeconds(2)));
    }

    /** Returns settings for one machine, with shorter timeouts than {@link #lan()}. */
    public static GossipConfig local() {
        return lan().probe(
                        new ProbeConfig(Duration.ofMillis(500), Duration.ofMillis(150), 3, 3, 8, 3))
                .suspicion(suspicion(Duration.ofMillis(1500)))
                .sync(sync(Duration.ofMillis(200), Duration.ofMillis(500), Duration.ofSeconds(1)));
    }

    private static SuspicionConfig suspicion(Duration minimum) {
        return new SuspicionConfig(minimum, 3, 3, Duration.ofSeconds(30), Duration.ofMinutes(5), 3);
    }

    private static SyncConfig sync(Duration quiet, Duration interval, Duration rejoinInterval) {
        return new SyncConfig(quiet, interval, interval, rejoinInterval, Duration.ofHours(1));
    }

    /** Returns the name of the cluster. */
    public String cluster() {
        return cluster;
    }

    /**
     * Sets the name of the cluster, 1 to 128 bytes. Nodes of other clusters are ignored. Default
     * {@code default}.
     */
    public GossipConfig cluster(String cluster) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Returns the nodes to contact when joining. */
    public List<String> seeds() {
        return seeds;
    }

    /**
     * Sets the nodes to contact when joining, each as {@code host:port}, {@code srv:name} or {@code
     * file:path}. The node resolves them again and again. They may include its own address. Default
     * none.
     */
    public GossipConfig seeds(List<String> seeds) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Sets the seeds, as {@link #seeds(List)} does. */
    public GossipConfig seeds(String... seeds) {
        return seeds(List.of(seeds));
    }

    /** Returns the labels of the node. */
    public SortedMap<String, String> labels() {
        return labels;
    }

    /**
     * Sets facts about the node, such as {@link NodeMetadata#ZONE}. At most 256 entries and 16 KiB.
     * Default none.
     */
    public GossipConfig labels(Map<String, String> labels) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Returns where the node listens, and where others find it. */
    public BindConfig bind() {
        return bind;
    }

    /** Sets where the node listens, and where others find it. */
    public GossipConfig bind(BindConfig bind) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /**
     * Changes where the node listens, and where others find it. The function gets the current
     * settings.
     */
    public GossipConfig bind(UnaryOperator<BindConfig> change) {
        return bind(change.apply(bind));
    }

    /** Sets the IP address and port to listen on. Port 0 selects any free port. */
    public GossipConfig bind(String address, int port) {
        return bind(bind.withAddress(address).withPorts(port, port));
    }

    /** Returns how packets are encrypted. */
    public SecurityConfig security() {
        return security;
    }

    /** Sets how packets are encrypted. */
    public GossipConfig security(SecurityConfig security) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how packets are encrypted. The function gets the current settings. */
    public GossipConfig security(UnaryOperator<SecurityConfig> change) {
        return security(change.apply(security));
    }

    /**
     * Encrypts all packets with a key, written as 32 random bytes in base64. Replaces other keys.
     */
    public GossipConfig key(String key) {
        return security(new SecurityConfig(SecurityMode.AUTO, List.of(key), ""));
    }

    /** Disables encryption, even on non-loopback addresses. Use only on trusted networks. */
    public GossipConfig withoutEncryption() {
        return security(new SecurityConfig(SecurityMode.NONE, List.of(), ""));
    }

    /** Returns how members are probed. */
    public ProbeConfig probe() {
        return probe;
    }

    /** Sets how members are probed. */
    public GossipConfig probe(ProbeConfig probe) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how members are probed. The function gets the current settings. */
    public GossipConfig probe(UnaryOperator<ProbeConfig> change) {
        return probe(change.apply(probe));
    }

    /** Returns when a suspected member is declared dead. */
    public SuspicionConfig suspicion() {
        return suspicion;
    }

    /** Sets when a suspected member is declared dead. */
    public GossipConfig suspicion(SuspicionConfig suspicion) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes when a suspected member is declared dead. The function gets the current settings. */
    public GossipConfig suspicion(UnaryOperator<SuspicionConfig> change) {
        return suspicion(change.apply(suspicion));
    }

    /** Returns how rumors spread. */
    public DisseminationConfig dissemination() {
        return dissemination;
    }

    /** Sets how rumors spread. */
    public GossipConfig dissemination(DisseminationConfig dissemination) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how rumors spread. The function gets the current settings. */
    public GossipConfig dissemination(UnaryOperator<DisseminationConfig> change) {
        return dissemination(change.apply(dissemination));
    }

    /** Returns how the node joins and repairs its view. */
    public SyncConfig sync() {
        return sync;
    }

    /** Sets how the node joins and repairs its view. */
    public GossipConfig sync(SyncConfig sync) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how the node joins and repairs its view. The function gets the current settings. */
    public GossipConfig sync(UnaryOperator<SyncConfig> change) {
        return sync(change.apply(sync));
    }

    /**
     * Returns the settings that should be equal on all nodes, such as {@code probe.interval=1s}.
     * The text is meant for people, and contains no key.
     */
    public SortedMap<String, String> sharedSettings() {
        SortedMap<String, String> all = new TreeMap<>(security.toMap());
        all.putAll(probe.toMap());
        all.putAll(suspicion.toMap());
        all.putAll(dissemination.toMap());
        all.putAll(sync.toMap());
        return Collections.unmodifiableSortedMap(all);
    }

    private List<Object> values() {
        return List.of(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipConfig that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "GossipConfig" + values();
    }
}
