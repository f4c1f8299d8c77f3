package io.gossipdiscovery.internal.config;

import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.NodeMetadata;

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
 * NodeConfig config = NodeConfig.lan()
 *         .cluster("shop")
 *         .bind("10.0.0.7", 7946)
 *         .seeds("10.0.0.8:7946", "seeds.example:7946")
 *         .probe(probe -> probe.withTimeout(Duration.ofMillis(300)));
 * }</pre>
 */
public record NodeConfig(
        String cluster,
        BindConfig bind,
        List<String> seeds,
        SortedMap<String, String> labels,
        SecurityConfig security,
        ProbeConfig probe,
        SuspicionConfig suspicion,
        DisseminationConfig dissemination,
        SyncConfig sync) {

    public NodeConfig {
        if (cluster == null
                || cluster.isBlank()
                || Limits.utf8Length(cluster) > Limits.NAME_BYTES) {
            throw new IllegalArgumentException(
                    "cluster must be a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        probe.checkTogether();
        suspicion.checkTogether();
        Objects.requireNonNull(bind, "bind");
        seeds = List.copyOf(seeds);
        labels = Limits.checkMetadata("labels", labels);
        Objects.requireNonNull(security, "security");
        Objects.requireNonNull(dissemination, "dissemination");
        Objects.requireNonNull(sync, "sync");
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
    public static NodeConfig local() {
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

    /**
     * Sets the name of the cluster, 1 to 128 bytes. Nodes of other clusters are ignored. Default
     * {@code default}.
     */
    public NodeConfig cluster(String cluster) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /**
     * Sets the nodes to contact when joining, each as {@code host:port}, {@code srv:name} or {@code
     * file:path}. The node resolves them periodically. They may include its own address. Default
     * none.
     */
    public NodeConfig seeds(List<String> seeds) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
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
        return new NodeConfig(
                cluster,
                bind,
                seeds,
                Limits.checkMetadata("labels", labels),
                security,
                probe,
                suspicion,
                dissemination,
                sync);
    }

    /** Sets where the node listens, and where others find it. */
    public NodeConfig bind(BindConfig bind) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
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
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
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

    /** Disables encryption, even on non-loopback addresses. Use only on trusted networks. */
    public NodeConfig withoutEncryption() {
        return security(new SecurityConfig(SecurityMode.NONE, List.of(), ""));
    }

    /** Sets how members are probed. */
    public NodeConfig probe(ProbeConfig probe) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how members are probed. The function gets the current settings. */
    public NodeConfig probe(UnaryOperator<ProbeConfig> change) {
        return probe(change.apply(probe));
    }

    /** Sets when a suspected member is declared dead. */
    public NodeConfig suspicion(SuspicionConfig suspicion) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /**
     * Applies a function to the current suspicion settings, which determine when a suspected member
     * is declared dead.
     */
    public NodeConfig suspicion(UnaryOperator<SuspicionConfig> change) {
        return suspicion(change.apply(suspicion));
    }

    /** Sets how rumors spread. */
    public NodeConfig dissemination(DisseminationConfig dissemination) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Changes how rumors spread. The function gets the current settings. */
    public NodeConfig dissemination(UnaryOperator<DisseminationConfig> change) {
        return dissemination(change.apply(dissemination));
    }

    /** Sets how the node joins the cluster and synchronizes its member list with peers. */
    public NodeConfig sync(SyncConfig sync) {
        return new NodeConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /**
     * Changes how the node joins the cluster and synchronizes its member list with peers. The
     * function gets the current settings.
     */
    public NodeConfig sync(UnaryOperator<SyncConfig> change) {
        return sync(change.apply(sync));
    }

    /**
     * Returns the settings that should be equal on all nodes, such as {@code probe.interval=1s}.
     * The values are formatted for display, and never include an encryption key.
     */
    public SortedMap<String, String> sharedSettings() {
        SortedMap<String, String> all = new TreeMap<>(security.toMap());
        all.putAll(probe.toMap());
        all.putAll(suspicion.toMap());
        all.putAll(dissemination.toMap());
        all.putAll(sync.toMap());
        return Collections.unmodifiableSortedMap(all);
    }
}
