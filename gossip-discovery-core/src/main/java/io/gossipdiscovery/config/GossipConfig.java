package io.gossipdiscovery.config;

import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.NodeMetadata;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a node. Immutable. Start with a preset and override what differs. Each setter
 * returns a modified copy. A value out of range causes an {@link IllegalArgumentException} that
 * names the setting.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.lan().cluster("shop").bind("10.0.0.7", 7946)
 *         .seeds("10.0.0.8:7946", "seeds.example:7946");
 * }</pre>
 *
 * @param cluster name of the cluster. Nodes of other clusters are ignored. Default {@code default}
 * @param bind where to listen, and where others find the node
 * @param seeds nodes to contact when joining, each as {@code host:port}, {@code srv:name} or {@code
 *     file:path}. Resolved periodically. May include the node's own address
 * @param labels facts about the node, such as region and zone
 * @param security how packets are encrypted
 */
public record GossipConfig(
        String cluster,
        BindConfig bind,
        List<String> seeds,
        SortedMap<String, String> labels,
        SecurityConfig security,
        ProbeConfig probe,
        SuspicionConfig suspicion,
        DisseminationConfig dissemination,
        SyncConfig sync) {

    public GossipConfig {
        if (cluster == null
                || cluster.isBlank()
                || Limits.utf8Length(cluster) > Limits.NAME_BYTES) {
            throw new IllegalArgumentException(
                    "cluster must be a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        seeds = List.copyOf(seeds);
        labels = NodeMetadata.first(labels).labels(); // validates the labels
    }

    /** Returns settings for one data centre. An unresponsive host is declared dead in about 4 s. */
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

    /** Returns settings for multiple sites. Most durations are triple those of {@link #lan()}. */
    public static GossipConfig wan() {
        return lan().probe(
                        new ProbeConfig(Duration.ofSeconds(3), Duration.ofSeconds(1), 3, 3, 8, 3))
                .suspicion(suspicion(Duration.ofSeconds(6)))
                .sync(sync(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(6)));
    }

    private static SuspicionConfig suspicion(Duration minimum) {
        return new SuspicionConfig(minimum, 3, 3, Duration.ofSeconds(30), Duration.ofMinutes(5), 3);
    }

    private static SyncConfig sync(Duration quiet, Duration interval, Duration rejoinInterval) {
        return new SyncConfig(quiet, interval, interval, rejoinInterval, Duration.ofHours(1));
    }

    public GossipConfig cluster(String cluster) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig bind(BindConfig bind) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Sets the IP address and port to listen on. Port 0 selects any free port. */
    public GossipConfig bind(String address, int port) {
        return bind(new BindConfig(address, port, port, "", 0));
    }

    public GossipConfig seeds(List<String> seeds) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig seeds(String... seeds) {
        return seeds(List.of(seeds));
    }

    public GossipConfig labels(Map<String, String> labels) {
        SortedMap<String, String> sorted = new TreeMap<>(labels);
        return new GossipConfig(
                cluster, bind, seeds, sorted, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig security(SecurityConfig security) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    /** Encrypts all packets with a key, written as 32 random bytes in base64. */
    public GossipConfig key(String key) {
        return security(new SecurityConfig(SecurityMode.AUTO, List.of(key), ""));
    }

    /** Disables encryption, even on non-loopback addresses. Use only on trusted networks. */
    public GossipConfig withoutEncryption() {
        return security(new SecurityConfig(SecurityMode.NONE, List.of(), ""));
    }

    public GossipConfig probe(ProbeConfig probe) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig suspicion(SuspicionConfig suspicion) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig dissemination(DisseminationConfig dissemination) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }

    public GossipConfig sync(SyncConfig sync) {
        return new GossipConfig(
                cluster, bind, seeds, labels, security, probe, suspicion, dissemination, sync);
    }
}
