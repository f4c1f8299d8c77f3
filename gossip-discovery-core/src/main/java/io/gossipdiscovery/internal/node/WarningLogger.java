package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.config.SettingName.ADVERTISE_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.ADVERTISE_PORT;
import static io.gossipdiscovery.internal.config.SettingName.CLIENT_MODE;
import static io.gossipdiscovery.internal.config.SettingName.INSTANCE_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.SHUTDOWN_GRACE;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Logs problems that an operator must know: unreachable addresses, lost events, incompatible peers, ignored records and
 * too much metadata.
 */
final class WarningLogger implements MemberListener {
    /**
     * Maximum number of warnings about other nodes in a {@link #PERIOD}. A suppressed warning can still be logged in a
     * later period. The limit is needed because anyone can trigger a warning if the cluster has no encryption key.
     */
    static final int MAX_WARNINGS = 100;

    static final Duration PERIOD = Duration.ofHours(1);

    /** Maximum number of warnings to remember. A forgotten one can be logged again. */
    private static final int MAX_REMEMBERED = 1024;

    /**
     * How long the health report lists a local service as unreachable after another node reported
     * that it cannot connect to it. Does not affect load balancing.
     */
    private static final Duration UNREACHABLE_RETENTION = Duration.ofMinutes(10);

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private final NodeConfig config;
    private final NodeView view;
    private final boolean hasSeeds;
    private final AtomicBoolean hasWarnedAboutEvents = new AtomicBoolean();

    /**
     * For each service instance of this node, when another node last reported a failed connection
     * to it.
     */
    private final Map<Instance.Key, Instant> reported = new ConcurrentHashMap<>();

    /** Whether the log says that other nodes cannot reach this one, and has not reported a recovery yet. */
    boolean hasWarnedAboutAddress;

    private boolean ignoresMetadata;

    private final Map<String, Boolean> logged = new LruMap<>(MAX_REMEMBERED);
    private long periodStartNanos = System.nanoTime();
    private int warnings;

    WarningLogger(NodeConfig config, NodeView view, boolean hasSeeds) {
        this.config = config;
        this.hasSeeds = hasSeeds;
        this.view = view;
    }

    /** Returns this node's service instances to which other nodes recently could not connect. */
    List<Instance> unreachableInstances() {
        Instant first = Instant.now().minus(UNREACHABLE_RETENTION);
        reported.values().removeIf(time -> time.isBefore(first));
        return registered()
                .filter(instance -> reported.containsKey(instance.key()))
                .toList();
    }

    /** Returns a sentence that names the client mode, or an empty text if this node has instances. */
    static String clientAdvice(NodeConfig config, NodeView view) {
        return view.member(view.self().address())
                        .filter(it -> it.instances().isEmpty())
                        .isPresent()
                ? config.advice(" An application that only calls others needs no open port with %s.", CLIENT_MODE)
                : "";
    }

    private Stream<Instance> registered() {
        return view.member(view.self().address()).stream().flatMap(member -> member.instances().stream());
    }

    /** Nothing is known yet about a new address. */
    @Override
    public void generationChanged(NodeId before, NodeId after) {
        hasWarnedAboutAddress = hasWarnedAboutAddress && before.address().equals(after.address());
    }

    @Override
    public void reachabilityChanged(boolean isReachable) {
        if (hasWarnedAboutAddress != isReachable) {
            return;
        }
        hasWarnedAboutAddress = !isReachable;
        if (isReachable) {
            log.info("Other nodes can reach {} now", view.self().address());
        } else {
            log.warn(
                    "Other nodes cannot reach this node at {}, and stop calling its instances. If this machine has got another IP address, a detected address follows it after 30 s. Otherwise set {} and {} to where they can reach it, and open the port for UDP and TCP.{}",
                    view.self().address(),
                    config.name(ADVERTISE_ADDRESS),
                    config.name(ADVERTISE_PORT),
                    clientAdvice(config, view));
        }
    }

    @Override
    public void instanceUnreachable(NodeId caller, String host, int port) {
        List<Instance> known = unreachableInstances();
        for (Instance instance : registered().toList()) {
            if (instance.status() == InstanceStatus.UP && instance.host().equals(host) && instance.port() == port) {
                reported.put(instance.key(), Instant.now());
                if (!known.contains(instance)) {
                    log.warn(
                            "Node {} cannot connect to {} at {}:{}, although this application is"
                                    + " running. Check that this is the address that callers should"
                                    + " use{}, that no"
                                    + " firewall blocks it, and that callers accept its certificate"
                                    + " if they use TLS.",
                            caller.address(),
                            instance.service(),
                            host,
                            port,
                            config.advice(" (%s)", INSTANCE_ADDRESS));
                }
            }
        }
    }

    /**
     * Warns that this node is stopping before all members have acknowledged the events that it
     * published. Thread-safe.
     */
    @Override
    public void eventsUnconfirmed(List<NodeId> members) {
        boolean isMeantToBeAlone = !hasSeeds && view.members().size() == 1;
        if (isMeantToBeAlone || hasWarnedAboutEvents.getAndSet(true)) {
            return;
        }
        if (!members.isEmpty()) {
            log.warn(
                    "This node is leaving, but {} members, including {}, have not acknowledged its latest events. They are notified that they have missed events.{}",
                    members.size(),
                    members.get(0).address(),
                    config.advice(" To wait longer, raise %s.", SHUTDOWN_GRACE));
        } else {
            log.warn(
                    "This node stops before other nodes have confirmed its last events. If other nodes are running, they may never get them. It knows {} other nodes.",
                    view.peers());
        }
    }

    @Override
    public void versionsConflict(Address from, Address peer, WireVersions own, WireVersions theirs) {
        warnOnce("Cannot exchange packets with " + peer + ": " + own.explainConflict(theirs, "this node"));
    }

    @Override
    public void recordDropped(NodeId owner, String reason) {
        warnOnce("Ignored a part of what node %s announces: %s. Correct its registration"
                .formatted(owner.address(), reason));
    }

    private void warnOnce(String warning) {
        if (admit(warning, System.nanoTime())) {
            log.warn("{}", warning);
        }
    }

    /** Returns whether a warning is new and within the limit. If so, it counts as logged. Event loop only. */
    boolean admit(String warning, long nowNanos) {
        if (nowNanos - periodStartNanos >= PERIOD.toNanos()) {
            periodStartNanos = nowNanos;
            warnings = 0;
        }
        boolean isAdmitted = warnings < MAX_WARNINGS && logged.put(warning, true) == null;
        warnings += isAdmitted ? 1 : 0;
        return isAdmitted;
    }

    @Override
    public void packetRejected(Address about, DropReason reason) {
        if (reason == DropReason.METADATA_LIMIT && !ignoresMetadata) {
            ignoresMetadata = true;
            log.warn(
                    "The metadata of all nodes together needs too much memory. This node ignores"
                            + " new metadata of {} and may not find its services. Register less"
                            + " metadata. Further cases are only counted"
                            + " (rejected.metadata_limit)",
                    about);
        }
    }

    static void logFailure(Throwable e) {
        if (!(e instanceof OutOfMemoryError)) { // Supervisor logs an OutOfMemoryError itself
            log.error(
                    "A task or listener on the event loop failed and was skipped. Further failures are counted but not logged",
                    e);
        }
    }
}
