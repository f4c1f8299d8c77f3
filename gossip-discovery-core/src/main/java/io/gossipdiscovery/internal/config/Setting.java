package io.gossipdiscovery.internal.config;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.gossipdiscovery.config.DisseminationMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A setting that tunes the protocol. This class is the only place that states its name, its default
 * and its bounds. The name is that of the Spring property below {@code gossip.discovery}, if there
 * is one. A {@link NodeConfig} holds the values.
 */
public final class Setting<T> {

    private static final List<Setting<?>> ALL = new ArrayList<>();

    /** The time between two probes by a node (SWIM §3.1). */
    public static final Setting<Duration> PROBE_INTERVAL =
            between("probe.interval", ofSeconds(1), ofMillis(100), ofMinutes(1));

    /**
     * The minimum time to wait for the reply to a ping. If replies take long, a node waits two
     * round trips, up to eight times this value. All attempts must fit into the interval.
     */
    public static final Setting<Duration> PROBE_TIMEOUT =
            between("probe.timeout", ofMillis(200), ofMillis(10), ofSeconds(30));

    /** The maximum number of direct pings in a probe. Indirect pings start with the second one. */
    public static final Setting<Integer> PROBE_ATTEMPTS = between("probe.attempts", 3, 2, 10);

    /** The number of members that ping the target indirectly on each retry. */
    public static final Setting<Integer> PROBE_HELPERS = between("probe.helpers", 3, 0, 16);

    /**
     * The maximum factor by which a node extends its timeouts while it seems to be slow or badly
     * connected itself (Lifeguard §IV-A). With 1, it never extends them.
     */
    public static final Setting<Integer> HEALTH_CEILING = between("probe.health-ceiling", 8, 1, 32);

    /**
     * The number of idle TCP connections from each node to others. They close when a process ends,
     * so that others notice at once.
     */
    public static final Setting<Integer> LIFELINES = between("probe.lifelines", 3, 0, 16);

    /**
     * How long a suspect has to reply before it is declared dead, once enough other nodes have
     * confirmed the suspicion (Lifeguard §IV-B). It should cover a gossip round trip to the suspect
     * and an ordinary JVM pause.
     */
    public static final Setting<Duration> SUSPICION_MINIMUM =
            between("suspicion.minimum", ofSeconds(2), ofMillis(100), ofMinutes(5));

    /**
     * How long a suspect has to reply if no other node confirms the suspicion, as a multiple of
     * {@link #SUSPICION_MINIMUM}.
     */
    public static final Setting<Integer> SUSPICION_MAXIMUM_FACTOR = between("suspicion.maximum-factor", 3, 1, 20);

    /**
     * How many nodes, besides the first, must report a suspicion before its timeout drops to the
     * minimum. Small clusters need fewer.
     */
    public static final Setting<Integer> SUSPICION_CONFIRMATIONS = between("suspicion.confirmations", 3, 0, 16);

    /**
     * The timeout for a suspect that accepts connections but does not reply, and may only be
     * paused. It is at least {@link #SUSPICION_MINIMUM}.
     */
    public static final Setting<Duration> FROZEN_TIMEOUT =
            between("suspicion.frozen-timeout", ofSeconds(30), ofMillis(100), ofHours(1));

    /**
     * How long a node that gets no replies assumes that its own network has failed. Meanwhile, it
     * declares no member dead.
     */
    public static final Setting<Duration> ISOLATION_TIMEOUT =
            between("suspicion.isolation-timeout", ofMinutes(5), ofSeconds(1), ofDays(1));

    /** The number of random members that receive rumors in each round. */
    public static final Setting<Integer> FAN_OUT = between("dissemination.fan-out", 3, 1, 16);

    /**
     * How long a new update waits before it is first gossiped, so that several updates can share a
     * packet.
     */
    public static final Setting<Duration> EAGER_DELAY =
            between("dissemination.eager-delay", ofMillis(15), Duration.ZERO, ofSeconds(1));

    /** The time between two gossip rounds. Rounds stop when no rumors are queued. */
    public static final Setting<Duration> DISSEMINATION_INTERVAL =
            between("dissemination.interval", ofMillis(100), ofMillis(10), ofSeconds(10));

    /**
     * How often a node repeats each rumor. In a cluster of n nodes, it sends ⌈ln n⌉ plus this
     * number of copies of a suspicion or a refutation, and ⌈ln n⌉ plus twice this number of any
     * other rumor.
     */
    public static final Setting<Integer> EXTRA_COPIES = between("dissemination.extra-copies", 3, 1, 20);

    /**
     * The maximum size of a UDP packet, including its encryption. The default fits VXLAN and WireGuard, and still has
     * room for the hashes of all buckets of a sync, or an event of 1,000 bytes.
     */
    public static final Setting<Integer> PACKET_BYTES = between("dissemination.packet-bytes", 1292, 512, 1400);

    /** Whether nodes push rumors, pull them, or both. */
    public static final Setting<DisseminationMode> DISSEMINATION_MODE =
            new Setting<>("dissemination.mode", DisseminationMode.PUSH_PULL, any -> {});

    /** The maximum rate at which a node sends. Above it, gossip waits, but probes do not. */
    public static final Setting<Integer> BYTES_PER_SECOND =
            between("dissemination.bytes-per-second", 256_000, 16 * 1024, Integer.MAX_VALUE);

    /**
     * If a peer's member list differs, the node syncs with that peer once no new rumor has arrived
     * for this long. It should exceed the time that a rumor needs to spread.
     */
    public static final Setting<Duration> SYNC_QUIET = between("sync.quiet", ofMillis(300), ofMillis(10), ofMinutes(1));

    /** The minimum time between two syncs that a node starts. */
    public static final Setting<Duration> SYNC_INTERVAL =
            between("sync.interval", ofSeconds(1), ofMillis(50), ofMinutes(10));

    /** How often a node without peers pings its seeds in order to join the cluster. */
    public static final Setting<Duration> JOIN_INTERVAL =
            between("sync.join-interval", ofSeconds(1), ofMillis(100), ofMinutes(10));

    /**
     * How often a node that has already joined pings a missing seed or a dead member, in order to
     * reconnect after a network partition. The interval is extended in large clusters.
     */
    public static final Setting<Duration> REJOIN_INTERVAL =
            between("sync.rejoin-interval", ofSeconds(2), ofMillis(100), ofMinutes(10));

    /**
     * How long a dead member stays in the member list.
     *
     * <p>After removing the member, this node keeps pinging its address in case the network was
     * partitioned. For a second period of the same length, it joins any node that answers there.
     * From then on, it accepts only the original process, because the address may now belong to
     * another cluster.
     */
    public static final Setting<Duration> FORGET_AFTER =
            between("sync.forget-after", ofHours(1), ofSeconds(10), ofDays(7));

    /** The time between two reads of the key file. */
    public static final Setting<Duration> KEY_FILE_INTERVAL =
            between("security.key-file-interval", ofSeconds(10), ofMillis(100), ofMinutes(1));

    private final String name;
    private final T defaultValue;
    private final Consumer<T> check;

    private Setting(String name, T defaultValue, Consumer<T> check) {
        this.name = name;
        this.defaultValue = defaultValue;
        this.check = check;
        ALL.add(this);
    }

    private static <T extends Comparable<T>> Setting<T> between(String name, T defaultValue, T minimum, T maximum) {
        return new Setting<>(name, defaultValue, it -> checkBetween(name, it, minimum, maximum));
    }

    static <T extends Comparable<T>> void checkBetween(String name, T value, T minimum, T maximum) {
        if (value.compareTo(minimum) < 0 || value.compareTo(maximum) > 0) {
            throw new InvalidSettingException(
                    name, "must be %s to %s, but is %s".formatted(text(minimum), text(maximum), text(value)));
        }
    }

    static Map<Setting<?>, Object> defaults() {
        return ALL.stream().collect(Collectors.toMap(it -> it, it -> it.defaultValue));
    }

    /** Formats a value for display: durations look like {@code 1m30s}, and names are lower case. */
    static String text(Object value) {
        String text = value.toString().toLowerCase(Locale.ROOT);
        return value instanceof Duration ? text.substring("PT".length()) : text;
    }

    void check(T value) {
        check.accept(Objects.requireNonNull(value, name));
    }

    @Override
    public String toString() {
        return name;
    }
}
