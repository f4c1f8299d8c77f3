package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.report.history.IncompatiblePeerLogger;
import io.gossipdiscovery.internal.transport.encryption.KeyWarnings;
import io.gossipdiscovery.internal.transport.seeds.DefaultSeeds;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Looks up the seeds of a node, and explains why no other node is found. */
final class PeerSearch {
    /** Time between two lookups of the seeds. */
    private static final long LOOK_UP_SECONDS = 30;

    /** Time between two lookups of the seeds while the node has no peers. */
    private static final long LOOK_UP_SECONDS_ALONE = 1;

    /** A node that has no peers this long after its start logs a warning. */
    private static final long WARN_SECONDS = 10;

    /** How long after the start the silence of configured seeds becomes a problem. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    /** Maximum number of addresses whose join failure is recorded. Further failures are ignored. */
    private static final int MAX_FAILURES = 256;

    /** The maximum number of seeds that an explanation names. Further ones are counted. */
    static final int MAX_EXPLAINED = 10;

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private final NodeConfig config;
    private final Seeds seeds;
    private final NodeView view;
    private final NodeExecutors threads;
    private final KeyWarnings keyWarnings;
    private final IncompatiblePeerLogger versionConflicts;
    private final Map<Address, String> failures = new ConcurrentHashMap<>();
    private final long startNanos = System.nanoTime();
    private @Nullable Future<?> nextLookup; // used on the background thread

    PeerSearch(NodeConfig config, Seeds seeds, NodeView view, NodeExecutors threads, KeyWarnings keyWarnings) {
        this.config = config;
        this.seeds = seeds;
        this.view = view;
        this.threads = threads;
        this.keyWarnings = keyWarnings;
        this.versionConflicts = new IncompatiblePeerLogger(line -> log.warn("{}", line), System::nanoTime);
    }

    /** Returns the listener that logs and remembers peers with other wire versions. */
    IncompatiblePeerLogger versionConflicts() {
        return versionConflicts;
    }

    /**
     * Starts resolving the seeds periodically, and passes the addresses to {@code found} each time.
     * This is called again after each internal restart of the protocol.
     */
    void start(ProtocolRuntime runtime, Consumer<List<Address>> found) {
        if (seeds.isLiteral()) {
            seeds.resolve(threads.seeds(), found); // IP addresses need no lookup and no timer
        } else {
            threads.background().execute(() -> lookUp(found));
        }
        runtime.eventLoop().schedule(() -> warnIfAlone(runtime.transport().port()), WARN_SECONDS, TimeUnit.SECONDS);
    }

    private void lookUp(Consumer<List<Address>> found) {
        if (nextLookup != null) {
            // Cancel any lookup that was scheduled before an internal restart, so that only one
            // timer runs.
            nextLookup.cancel(false);
        }
        long seconds = view.peers() == 0 ? LOOK_UP_SECONDS_ALONE : LOOK_UP_SECONDS;
        nextLookup = threads.background().schedule(() -> lookUp(found), seconds, TimeUnit.SECONDS);
        seeds.resolve(threads.seeds(), found);
    }

    /** Records the result of a TCP connection attempt, so {@link #explain} can report it. */
    void connectionAttemptEnded(Address address, boolean isAccepted) {
        if (view.peers() == 0 && failures.size() < MAX_FAILURES) {
            // The other node replies over a connection of its own, so a missing reply can also mean that it cannot
            // reach this node.
            String unanswered = "connected, but no reply: it cannot reach this node at %s, or is not in this cluster"
                    .formatted(view.self().address());
            failures.put(address, isAccepted ? unanswered : "connection refused");
        }
    }

    /** Returns the latest addresses of all seeds. */
    List<Address> addresses() {
        return seeds.answers().stream().flatMap(it -> it.addresses().stream()).toList();
    }

    /**
     * Describes the problems with the seeds. A seed has a problem if it uses a different encryption
     * key, or if it is not a live member. Each line gives one seed and the reason, such as
     * "connection refused".
     */
    List<String> explain() {
        Set<String> lines = new LinkedHashSet<>(); // several seeds can name the same address

        for (SeedLookup answer : seeds.answers()) {
            if (answer.addresses().isEmpty()) {
                String reason = answer.failure().isEmpty() ? "no address" : answer.failure();
                lines.add(answer.source() + " (" + reason + ")");
            }
            Set<Address> missing = Set.copyOf(answer.missing(it ->
                    view.member(it).filter(member -> member.status().isLive()).isPresent()));
            Set<String> reportedReasons = new HashSet<>();
            for (Address address : answer.addresses()) {
                boolean hasProblem = missing.contains(address) || keyWarnings.about(address, System.nanoTime()) != null;
                // A seed without a port expands to all default ports, most of which are unused. Report each reason only
                // once per host.
                if (hasProblem && (!answer.isAnyPort() || reportedReasons.add(address.host() + reason(address)))) {
                    lines.add(address + " (" + reason(address) + ")");
                }
            }
        }
        if (lines.size() <= MAX_EXPLAINED) {
            return List.copyOf(lines);
        }
        return Stream.concat(
                        lines.stream().limit(MAX_EXPLAINED),
                        Stream.of("and " + (lines.size() - MAX_EXPLAINED) + " more"))
                .toList();
    }

    private String reason(Address address) {
        return rejection(address).orElseGet(() -> failures.getOrDefault(address, "no reply"));
    }

    /** Returns why the node at an address rejects this one, if it does. */
    private Optional<String> rejection(Address address) {
        return Optional.ofNullable(versionConflicts.about(address))
                .or(() -> Optional.ofNullable(keyWarnings.about(address, System.nanoTime())));
    }

    /**
     * Returns the problem of a node that has not joined. A rejection is one at once. Silence becomes one later.
     *
     * <p>The default ports are silent whenever an application runs alone, which is no problem. A rejection from there
     * is only a warning, because it may come from another project on this machine.
     */
    Optional<Problem> problem(long nowNanos) {
        for (Address seed : addresses()) {
            Optional<String> rejection = rejection(seed);
            if (rejection.isPresent()) {
                return notJoined(!hasDefaultSeeds(), "The seed %s rejects it: %s.".formatted(seed, rejection.get()));
            }
        }
        List<String> tried = nowNanos - startNanos < SILENCE.toNanos() || hasDefaultSeeds() ? List.of() : explain();
        return tried.isEmpty()
                ? Optional.empty()
                : notJoined(
                        false,
                        "No seed has answered, which is normal for the first node of a cluster. Tried %s. %s"
                                .formatted(String.join(", ", tried), advice()));
    }

    private Optional<Problem> notJoined(boolean isCritical, String detail) {
        String summary = "This node has not joined the cluster '%s'.".formatted(config.cluster());
        return Optional.of(
                new Problem(ProblemKind.NOT_JOINED, view.self().address().toString(), isCritical, summary, detail));
    }

    private boolean hasDefaultSeeds() {
        List<String> sources = seeds.answers().stream().map(SeedLookup::source).toList();
        return sources.equals(DefaultSeeds.of(view.self().address()));
    }

    private String advice() {
        boolean areSeedsHere = !addresses().isEmpty() && seeds.isLoopback();
        return view.self().address().isLoopback() && !areSeedsHere
                ? "This node listens on loopback, so it cannot join nodes on other machines. To allow that, set bind.address to 0.0.0.0."
                : "Check the settings seeds and cluster, and open the port of each node for UDP and TCP.";
    }

    private void warnIfAlone(int port) {
        boolean isMeantToBeAlone =
                view.self().address().isLoopback() && seeds.answers().isEmpty();
        if (view.peers() > 0 || isMeantToBeAlone) {
            return;
        }
        List<String> tried = explain();
        if (view.self().address().isLoopback() && seeds.isLiteral() && seeds.isLoopback()) {
            log.info("Found no other node on this machine yet. This node listens on loopback, so nodes"
                    + " on other machines or in other containers cannot find it.");
        } else if (tried.isEmpty() && !addresses().isEmpty()) {
            log.info("This node is the first of cluster '{}', because its seeds name only itself.", config.cluster());
        } else if (tried.isEmpty()) {
            log.warn(
                    "Found no other node of cluster '{}', because this node has no seeds. Set seeds to"
                            + " the address of another node.{}",
                    config.cluster(),
                    portConflict(port));
        } else {
            log.warn(
                    "Found no other node of cluster '{}' yet. Tried {}.{} {}",
                    config.cluster(),
                    String.join(", ", tried),
                    portConflict(port),
                    advice());
        }
    }

    /**
     * Returns a hint for the log if this node could not bind the first port of its range, or otherwise an empty string.
     * Seeds usually name the first port, so other nodes may not find this one.
     */
    private String portConflict(int port) {
        int first = config.bind().firstPort();
        return first == 0 || first == port
                ? ""
                : " Port %d is in use on this machine, so this node listens on %d. Unless another node uses that port, set bind.port to a free one, and use it in seeds."
                        .formatted(first, port);
    }
}
