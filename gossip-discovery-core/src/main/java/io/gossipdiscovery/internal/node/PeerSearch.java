package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.config.SettingName.BIND_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.BIND_PORT;
import static io.gossipdiscovery.internal.config.SettingName.CLUSTER;
import static io.gossipdiscovery.internal.config.SettingName.JOIN_REQUIRED;
import static io.gossipdiscovery.internal.config.SettingName.SEEDS;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.SeedChecker.Answer;
import io.gossipdiscovery.internal.node.SeedChecker.Kind;
import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.report.history.IncompatiblePeerLogger;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.seeds.DefaultSeeds;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Looks up the seeds of a node, explains why no other node is found, and notices when the seeds are lost. */
final class PeerSearch {
    /** Time between two lookups of the seeds. */
    private static final long LOOK_UP_SECONDS = 30;

    /** Time between two lookups of the seeds while the node has no peers. */
    private static final long LOOK_UP_SECONDS_ALONE = 1;

    /** A node that has no peers this long after its start logs a warning. */
    private static final long WARN_SECONDS = 10;

    /** How long after the start the silence of configured seeds becomes a problem. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    /** How long no seed may lead to a member before that is a problem. Seeds may be absent during their own rollout. */
    static final Duration LOSS = Duration.ofMinutes(5);

    /** The maximum number of seeds that an explanation names. Further ones are counted. */
    static final int MAX_EXPLAINED = 10;

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private final NodeConfig config;
    private final Seeds seeds;
    private final NodeView view;
    private final NodeExecutors threads;
    private final SeedChecker checker;
    private final IncompatiblePeerLogger versionConflicts;
    private final long startNanos = System.nanoTime();
    private @Nullable Future<?> nextLookup; // used on the background thread

    /** When a seed last led to a member, or when this node was last searching for its cluster. */
    private volatile long seedFoundNanos = startNanos;

    private volatile long checkedNanos = startNanos;

    PeerSearch(NodeConfig config, Seeds seeds, NodeView view, NodeExecutors threads, Supplier<KeyRing> keys) {
        this.config = config;
        this.seeds = seeds;
        this.view = view;
        this.threads = threads;
        this.checker = new SeedChecker(
                () -> new NodeClient(config, keys), () -> view.self().address(), threads.seeds());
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

    /** Records whether something listens at an address. If that is a seed of a lonely node, finds out what it is. */
    void portAnswered(Address address, boolean isOpen) {
        if (view.peers() > 0 || !addresses().contains(address)) {
            return;
        }
        if (isOpen) {
            checker.check(List.of(List.of(address)));
        } else {
            checker.connectionRefused(address);
        }
    }

    /** Returns the latest addresses of all seeds. */
    List<Address> addresses() {
        return seeds.answers().stream().flatMap(it -> it.addresses().stream()).toList();
    }

    /**
     * Describes the seeds that lead to no live member. Each line gives one seed and the reason, such as "connection
     * refused".
     */
    List<String> explain() {
        Set<String> lines = new LinkedHashSet<>(); // several seeds can name the same address

        for (SeedLookup answer : seeds.answers()) {
            if (answer.addresses().isEmpty() || !answer.failure().isEmpty()) {
                String reason = answer.failure().isEmpty() ? "no address" : answer.failure();
                lines.add(answer.source() + " (" + reason + ")");
            }
            Set<Address> missing = Set.copyOf(answer.missing(it -> isLive(it) || leadsToPeer(it)));
            for (List<Address> ports : answer.missingGroups(any -> false)) {
                // A seed without a port expands to all default ports, most of which are unused. Report each reason only
                // once per host.
                Set<String> reportedReasons = new HashSet<>();
                for (Address address : ports) {
                    boolean hasProblem =
                            missing.contains(address) || refusal(address).isPresent();
                    if (hasProblem && reportedReasons.add(reason(address))) {
                        lines.add(address + " (" + reason(address) + ")");
                    }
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
        return refusal(address)
                .or(() -> checker.answer(address).map(Answer::reason))
                .orElse("no reply");
    }

    private boolean isLive(Address address) {
        return view.member(address).filter(it -> it.status().isLive()).isPresent();
    }

    private boolean leadsToPeer(Address seed) {
        return current(seed, Kind.OTHER_NODE, System.nanoTime())
                .map(Answer::node)
                .filter(this::isLive)
                .isPresent();
    }

    private Optional<Answer> current(Address seed, Kind kind, long nowNanos) {
        return checker.answer(seed).filter(it -> it.kind() == kind && it.isCurrent(nowNanos));
    }

    private boolean anySeedHasAnswered(Kind kind) {
        return addresses().stream()
                .anyMatch(it -> current(it, kind, System.nanoTime()).isPresent());
    }

    /** Returns why a node with the same cluster name rejects this one, if there is such a node at the address. */
    private Optional<String> rejection(Address address) {
        return Optional.ofNullable(versionConflicts.about(address))
                .or(() -> current(address, Kind.REJECTED, System.nanoTime()).map(Answer::reason));
    }

    /** Returns the {@link #rejection}, or else that the node at the address belongs to another cluster. */
    private Optional<String> refusal(Address address) {
        return rejection(address)
                .or(() ->
                        current(address, Kind.OTHER_CLUSTER, System.nanoTime()).map(Answer::reason));
    }

    /** Returns what the seeds show about a node that has not joined. The default ports may belong to other projects. */
    SeedEvidence evidence() {
        boolean areConfigured = !seeds.answers().isEmpty() && !hasDefaultSeeds();
        return new SeedEvidence(
                areConfigured
                        && !mayBeOthers()
                        && addresses().stream().anyMatch(it -> rejection(it).isPresent()),
                anySeedHasAnswered(Kind.OTHER_NODE),
                !areConfigured || isSeed());
    }

    private boolean isSeed() {
        return addresses().contains(view.self().address()) || anySeedHasAnswered(Kind.THIS_NODE);
    }

    /**
     * Returns the problem of a node that has joined, if no seed has led to a member for a long time. Call it about once a
     * second, because it also starts the checks of the seeds that are no members, such as a load balancer.
     */
    Optional<Problem> lostSeeds(long nowNanos) {
        // This node still uses the earlier addresses of a failed lookup, but a new instance would not know them.
        List<SeedLookup> found =
                seeds.answers().stream().filter(it -> it.failure().isEmpty()).toList();
        if (found.stream().flatMap(it -> it.addresses().stream()).anyMatch(it -> leadsToMember(it, nowNanos))
                || seeds.answers().isEmpty()
                || hasDefaultSeeds()) {
            seedFoundNanos = nowNanos;
        } else if (nowNanos - checkedNanos >= SeedChecker.CURRENT.toNanos()) {
            checkedNanos = nowNanos;
            checker.check(found.stream()
                    .flatMap(it -> it.missingGroups(any -> false).stream())
                    .toList());
        }
        if (nowNanos - seedFoundNanos < LOSS.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemKind.SEEDS_LOST,
                view.self().address().toString(),
                false,
                "New instances cannot join the cluster '%s'.".formatted(config.cluster()),
                "No seed has led to a member for %d minutes or longer. Tried %s. Before the next rollout, start a seed or correct the setting %s."
                        .formatted(LOSS.toMinutes(), String.join(", ", explain()), config.name(SEEDS))));
    }

    private boolean leadsToMember(Address seed, long nowNanos) {
        return isLive(seed)
                || checker.answer(seed)
                        .filter(it -> it.isCurrent(nowNanos))
                        .map(Answer::node)
                        .filter(this::isLive)
                        .isPresent();
    }

    /**
     * Returns the problem of a node that has not joined. A rejection is one at once. Silence becomes one later.
     *
     * <p>The default ports are silent whenever an application runs alone, which is no problem. A rejection from there
     * is only a warning, because it may come from another project on this machine.
     */
    Optional<Problem> problem(long nowNanos) {
        seedFoundNanos = nowNanos;
        for (Address seed : addresses()) {
            Optional<String> rejection = refusal(seed);
            if (rejection.isPresent()) {
                return notJoined(!mayBeOthers(), "The seed %s rejects it: %s.".formatted(seed, rejection.get()));
            }
        }
        List<String> tried = nowNanos - startNanos < SILENCE.toNanos() || hasDefaultSeeds() ? List.of() : explain();
        if (tried.isEmpty()) {
            return Optional.empty();
        }
        String effect = isSeed()
                ? "No other seed has let it join, which is normal for the first node of a cluster."
                : "No seed has let it join, so callers cannot find it."
                        + config.advice(" To stop such a start, set %s.", JOIN_REQUIRED);
        return notJoined(false, "%s Tried %s. %s".formatted(effect, String.join(", ", tried), advice()));
    }

    private Optional<Problem> notJoined(boolean isCritical, String detail) {
        String summary = "This node has not joined the cluster '%s'.".formatted(config.cluster());
        return Optional.of(
                new Problem(ProblemKind.NOT_JOINED, view.self().address().toString(), isCritical, summary, detail));
    }

    /** Returns whether another project or user of this machine has the seed's address, so that waiting for it is in vain. */
    boolean belongsToOthers(Address seed) {
        return mayBeOthers() && refusal(seed).isPresent();
    }

    /** Returns whether a node that rejects this one may belong to another project or another user of this machine. */
    private boolean mayBeOthers() {
        return hasDefaultSeeds() || config.security().usesUserKey();
    }

    private boolean hasDefaultSeeds() {
        List<String> sources = seeds.answers().stream().map(SeedLookup::source).toList();
        return sources.equals(DefaultSeeds.of(view.self().address()));
    }

    private String advice() {
        boolean areSeedsHere = !addresses().isEmpty() && seeds.isLoopback();
        String advice = view.self().address().isLoopback() && !areSeedsHere
                ? "This node listens on loopback, so it cannot join nodes on other machines. To allow that, set %s to 0.0.0.0."
                        .formatted(config.name(BIND_ADDRESS))
                : "Check the settings %s and %s, and open the port of each node for UDP and TCP."
                        .formatted(config.name(SEEDS), config.name(CLUSTER));
        return anySeedHasAnswered(Kind.OTHER_NODE) ? advice + WarningLogger.clientAdvice(config, view) : advice;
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
                    "Found no other node of cluster '{}', because this node has no seeds. Set {} to the address of another node.{}",
                    config.cluster(),
                    config.name(SEEDS),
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
                : " Port %d is in use on this machine, so this node listens on %d. Unless another node uses that port, set %s to a free one, and use it in %s."
                        .formatted(first, port, config.name(BIND_PORT), config.name(SEEDS));
    }
}
