package io.gossipdiscovery.internal.client;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.callbacks.Watchers;
import io.gossipdiscovery.internal.catalog.AnswerTracker;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Unresponsive;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SettingName;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Subscription;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the catalog of an application in client mode up to date. It asks one seed again and again, and tries the others
 * if that one fails or has no peer. The last catalog stays for as long as no seed answers. Thread-safe.
 */
public final class SeedPoller {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** A shorter loss of the seeds is not logged, because a restart of the only seed takes about as long. */
    private static final Duration QUIET_TIME = Duration.ofSeconds(5);

    /** A round ends after this many silent hosts, so that lost seeds do not delay the return to the usual one. */
    private static final int MAX_SILENT_HOSTS = 3;

    /** The number of threads for watchers. Each watcher occupies at most one. */
    private static final int MAX_WATCHER_THREADS = 16;

    private static final Logger log = BackgroundLog.getLogger(SeedPoller.class);

    /**
     * What the latest answer, or the latest round without one, has shown.
     *
     * @param seed the address that has answered last, or null if none has so far
     * @param currentNanos when the catalog was last known to be current, or else when the poller was created
     * @param problem why the catalog is not current. It is null if it is, and during the first round
     * @param tried the seeds with the reasons of their failure, if none has answered
     * @param isRejected whether no seed has answered, and one of this cluster rejects the key or the wire version
     */
    public record Status(
            CatalogSnapshot catalog,
            @Nullable Address seed,
            long currentNanos,
            @Nullable String problem,
            List<String> tried,
            boolean isRejected) {
        public Duration age() {
            return Duration.ofNanos(System.nanoTime() - currentNanos);
        }

        private Status failed(String problem, List<String> tried, boolean isRejected) {
            return new Status(catalog, seed, currentNanos, problem, tried, isRejected);
        }
    }

    private final NodeConfig config;
    private final Seeds seeds;
    private final KeySource keySource;
    private final NodeClient client;
    /** A client has no pings, so a sweep after each poll is enough. */
    private final AnswerTracker answers = new AnswerTracker(nanos -> {});

    private volatile List<Unresponsive> unresponsive = List.of();

    private final ClientCatalog copy = new ClientCatalog();
    private final AtomicReference<@Nullable ScheduledExecutorService> thread = new AtomicReference<>();
    private final Watchers watchers = new Watchers(
            DaemonThreads.withoutQueue(DaemonThreads.factory("gossip-client-watcher"), MAX_WATCHER_THREADS),
            System::nanoTime);
    private volatile Status status = new Status(copy.catalog(), null, System.nanoTime(), null, List.of(), false);

    // The following fields, and the copy, are guarded by this object.
    private KeyRing keys;
    private @Nullable Status warnedOf;

    /**
     * Creates a poller without starting it.
     *
     * @throws IllegalArgumentException if a key is invalid
     */
    public SeedPoller(NodeConfig config, Seeds seeds) {
        this.config = config;
        this.seeds = seeds;
        keySource = new KeySource(config);
        keys = keySource.readForClient();
        client = new NodeClient(config, () -> keys);
    }

    /** Starts to ask the seeds in the background, unless it already does. */
    public void start() {
        ScheduledExecutorService started = DaemonThreads.named("gossip-client");
        if (thread.compareAndSet(null, started)) {
            log.info(
                    "This application is a client of the cluster '{}', with the seeds {}",
                    config.cluster(),
                    config.seeds());
            started.execute(() -> poll(started));
        }
    }

    /** Stops asking, and keeps the catalog. */
    public void stop() {
        Optional.ofNullable(thread.getAndSet(null)).ifPresent(ScheduledExecutorService::shutdownNow);
    }

    public boolean isRunning() {
        return thread.get() != null;
    }

    /** Returns the object to which load balancers report the start of each call, and each response. */
    public AnswerTracker answers() {
        return answers;
    }

    /** Returns the instances that are up, but have long left this application's calls unanswered. */
    public List<Unresponsive> unresponsive() {
        return unresponsive;
    }

    public Status status() {
        return status;
    }

    /** Passes the current catalog and later ones to a watcher, which skips some if it is slow. */
    public Subscription watch(Consumer<Catalog> watcher, Executor executor) {
        return watchers.add(() -> status.catalog, watcher, executor);
    }

    private synchronized void poll(ScheduledExecutorService executor) {
        Round round = new Round();
        try {
            DaemonThreads.startWaiting();
            round.run();
            reviewAnswers();
        } catch (RuntimeException | Error e) { // the executor would hide it, and never poll again
            status = status.failed("The request to the seeds has failed: " + e, List.of(), false);
        }
        executor.schedule(() -> poll(executor), round.pause.toNanos(), TimeUnit.NANOSECONDS);
        if (isRunning() && !seeds.answers().isEmpty()) {
            logChange(status);
        }
    }

    /** What the seed says about a node takes the place of a ping. */
    private void reviewAnswers() {
        long now = System.nanoTime();
        answers.sweep(
                status.catalog,
                members -> Set.of(),
                it -> it.state().mayHaveStopped() ? PingReply.OVERDUE : PingReply.RECEIVED,
                now);
        List<Unresponsive> before = unresponsive;
        unresponsive = answers.review(status.catalog, now);
        unresponsive.stream().filter(it -> !before.contains(it)).forEach(it -> log.warn("Problem: {}", describe(it)));
        before.stream()
                .filter(it -> !unresponsive.contains(it))
                .forEach(it -> log.info("Problem ended: {}", describe(it)));
    }

    public static String describe(Unresponsive instance) {
        return CatalogProblems.describe("This client", instance, false);
    }

    private void logChange(Status now) {

        Status warned = warnedOf;
        boolean isLost = now.problem != null && (now.seed == null || now.age().compareTo(QUIET_TIME) >= 0);
        if (isLost && (warned == null || now.isRejected && !warned.isRejected)) {
            warnedOf = now;
            log.warn(
                    "{}. This client {}, and keeps trying",
                    now.problem,
                    now.seed == null ? "knows no service yet" : "keeps its last list of instances");
        } else if (now.problem == null && warned != null) {
            warnedOf = null;
            log.info("The list of instances is current now. It comes from the seed {}", now.seed);
        }
    }

    /** Asks one seed after the other, until one is believed and has a peer. */
    private final class Round {
        private final Map<Address, IOException> failures = new HashMap<>();
        private final Set<String> silentHosts = new HashSet<>();
        private Duration pause = RETRY_PAUSE;
        private boolean hasAnswer;
        private boolean isCurrent;

        void run() {
            Address usual = status.seed;
            if (usual != null && ask(usual)) {
                return;
            }
            String keyProblem = readKeys();
            // The usual seed is asked again too, because it may be a load balancer.
            List<Address> addresses = new ArrayList<>(seeds.resolve());
            Collections.shuffle(addresses); // spreads the clients over the seeds
            addresses.sort(Comparator.comparingInt(Address::port));
            for (Address seed : addresses) {
                boolean isWorthAsking = silentHosts.size() < MAX_SILENT_HOSTS && !silentHosts.contains(seed.host());
                if (isWorthAsking && isRunning() && ask(seed)) {
                    return;
                }
                // A firewall drops the other default ports too. A silent port on loopback is one frozen process.
                if (failures.get(seed) instanceof SocketTimeoutException && !seed.equals(usual) && !seed.isLoopback()) {
                    silentHosts.add(seed.host());
                }
            }
            if (!hasAnswer) {
                noSeedAnswered(keyProblem);
            }
        }

        /** Returns whether the seed is believed and has a peer. */
        private boolean ask(Address seed) {
            try {
                if (!seed.isLoopback() && config.security().usesUserKey()) {
                    throw new IOException(
                            "it is on another machine, so " + config.name(SettingName.KEY) + " must be set");
                }
                CatalogUpdate update = client.changes(seed, copy.request());
                if (!isCurrent || update.hasPeer()) {
                    apply(seed, update);
                }
                return isCurrent && update.hasPeer();
            } catch (IOException e) {
                failures.put(seed, e);
                return false;
            }
        }

        private void apply(Address seed, CatalogUpdate update) {
            long now = System.nanoTime();
            Catalog before = status.catalog;
            hasAnswer = true;
            isCurrent = copy.apply(update, now);
            pause = update.pause();
            String problem = "The seed " + update.seed().address()
                    + " has not joined the known members, so their instances stay listed";
            status = new Status(
                    copy.catalog(),
                    seed,
                    isCurrent ? now : status.currentNanos,
                    isCurrent ? null : problem,
                    List.of(),
                    false);
            if (status.catalog != before) {
                watchers.changed();
            }
        }

        /** Returns a text to append to a problem if the keys cannot be read, and otherwise an empty one. */
        private String readKeys() {
            try {
                keys = keySource.readForClient();
                return "";
            } catch (IllegalArgumentException e) {
                return ". This client keeps its old keys. " + e.getMessage();
            }
        }

        private void noSeedAnswered(String keyProblem) {
            copy.noSeedAnswered();
            // A host stands for ten ports, so the reasons are given for each seed rather than for each address.
            List<String> tried = seeds.answers().stream()
                    .map(it -> it.source() + " (" + reasons(it) + ")")
                    .toList();
            String problem = "No seed of the cluster '%s' answers. Tried: %s%s"
                    .formatted(config.cluster(), tried.isEmpty() ? "none" : String.join(", ", tried), keyProblem);
            boolean isRejected = failures.values().stream().anyMatch(SeedPoller::isRejection);
            String advice = isRejected && keys.first().isReadOnly()
                    ? ". For a client, derive the read-only key from the cluster's current key"
                    : "";
            status = status.failed(problem + advice, tried, isRejected);
        }

        private String reasons(SeedLookup seed) {
            String reasons = seed.addresses().stream()
                    .flatMap(it -> Stream.ofNullable(failures.get(it)))
                    .map(it -> String.valueOf(it.getMessage()))
                    .distinct()
                    .collect(Collectors.joining("; "));
            return !reasons.isEmpty() ? reasons : seed.failure().isEmpty() ? "not asked" : seed.failure();
        }
    }

    private static boolean isRejection(IOException e) {
        return e instanceof NodeClient.VersionConflictException
                || e instanceof NodeClient.WrongKeyException wrong && wrong.isSameCluster();
    }
}
