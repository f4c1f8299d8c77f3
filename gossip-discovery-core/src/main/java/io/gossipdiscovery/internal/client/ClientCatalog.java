package io.gossipdiscovery.internal.client;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.AnswerTracker;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate.Bucket;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a client's catalog from the answers of seeds. A seed that has just restarted or is cut off does not know the
 * cluster, so only a {@linkplain #isTrusted trusted} seed takes away an instance that it has not listed itself. Has no
 * clock and does no I/O. Not thread-safe.
 */
public final class ClientCatalog {

    /** The order that {@link io.gossipdiscovery.catalog.Catalog#all} promises. */
    private static final Comparator<CatalogEntry> ORDER =
            Comparator.comparing((CatalogEntry it) -> !it.isRegistered()).thenComparing(CatalogEntry::node);

    /** For this time after an answer and its pause, another seed takes over only if it is better. */
    private static final Duration LOYALTY = Duration.ofSeconds(5);

    /** The number of ports that are checked for one answer. The checks also end at the first silent port. */
    private static final int MAX_CHECKS = 16;

    /** How much a seed knows, the least first. */
    private enum Standing {
        ALONE,
        NEW,
        TRUSTED
    }

    private record Id(NodeId node, Instance.Key instance) {
        static Id of(CatalogEntry entry) {
            return new Id(entry.node(), entry.instance().key());
        }
    }

    private final AnswerTracker calls;
    private final Function<Instance, Result> portCheck;
    private final Map<Id, ClientInstance> instances = new LinkedHashMap<>();

    /** What the seed that the client follows has. */
    private List<Bucket> buckets = IntStream.range(0, CatalogUpdate.BUCKETS)
            .mapToObj(i -> Bucket.of(i, List.of()))
            .toList();

    private @Nullable NodeId seed;
    private Standing standing = Standing.ALONE;
    private @Nullable Long loyalUntilNanos;
    private Set<Id> doubted = Set.of();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    /**
     * Creates an empty catalog.
     *
     * @param portCheck tries to connect to an instance that the seed doubts
     */
    public ClientCatalog(AnswerTracker calls, Function<Instance, Result> portCheck) {
        this.calls = calls;
        this.portCheck = portCheck;
    }

    public CatalogSnapshot catalog() {
        return catalog;
    }

    public ReadOnlyRequest.Changes request() {
        return new ReadOnlyRequest.Changes(buckets.stream().map(Bucket::hash).toList());
    }

    public void noSeedAnswered() {
        loyalUntilNanos = null;
    }

    /** Returns whether the seed that the client follows is in contact with the running cluster. */
    public boolean isTrusted() {
        return standing == Standing.TRUSTED;
    }

    /** Returns why the catalog is not current, if it keeps instances about which the seed cannot tell. */
    public Optional<String> problem() {
        if (seed == null || isTrusted() || doubted.isEmpty()) {
            return Optional.empty();
        }
        boolean knewThem = doubted.stream().map(instances::get).anyMatch(it -> it != null && it.source.equals(seed));
        return Optional.of("The seed %s %s members, so their instances stay listed"
                .formatted(seed.address(), knewThem ? "is cut off from the other" : "has not joined the known"));
    }

    /** Applies the answer to the latest {@link #request}. Returns false if the client keeps following another seed. */
    public boolean apply(CatalogUpdate update, long nowNanos) {
        boolean isSame = update.changed().isEmpty() && update.seed().equals(seed) && update.hasPeer() && isTrusted();
        if (!isSame && !follow(update, nowNanos)) {
            return false;
        }
        loyalUntilNanos = nowNanos + LOYALTY.plus(update.pause()).toNanos();
        if (!isSame || !doubted.isEmpty()) {
            checkPorts(nowNanos);
            list(nowNanos);
        }
        return true;
    }

    private boolean follow(CatalogUpdate update, long nowNanos) {
        List<Bucket> next = new ArrayList<>(buckets);
        update.changed().forEach(it -> next.set(it.index(), it));
        List<CatalogEntry> latest =
                next.stream().flatMap(it -> it.entries().stream()).toList();
        Standing ofUpdate = standingOf(update, latest);
        // Seeds behind a load balancer answer in turn, and the list must not alternate with them.
        boolean isLoyal = loyalUntilNanos != null
                && nowNanos - loyalUntilNanos < 0
                && !update.seed().equals(seed);
        if (isLoyal && ofUpdate != Standing.TRUSTED && ofUpdate.compareTo(standing) <= 0) {
            return false;
        }
        buckets = next;
        seed = update.seed();
        standing = ofUpdate;
        merge(update, latest);
        return true;
    }

    /** Having a peer is not enough for a new seed, because seeds that restart together find each other first. */
    private Standing standingOf(CatalogUpdate update, List<CatalogEntry> latest) {
        if (!update.hasPeer()) {
            return Standing.ALONE;
        }
        Set<NodeId> known = instances.values().stream()
                .filter(it -> it.isOfCluster)
                .map(it -> it.entry.node())
                .collect(Collectors.toSet());
        boolean isOfCluster =
                !update.isNew() || known.isEmpty() || latest.stream().anyMatch(it -> known.contains(it.node()));
        return isOfCluster ? Standing.TRUSTED : Standing.NEW;
    }

    private void merge(CatalogUpdate update, List<CatalogEntry> latest) {
        Set<Id> listed = new HashSet<>();
        Set<Address> processes = new HashSet<>(Set.of(update.seed().address()));
        Set<Target> ports = new HashSet<>();
        for (CatalogEntry entry : latest) {
            listed.add(Id.of(entry));
            ClientInstance it = instances.computeIfAbsent(Id.of(entry), id -> {
                calls.find(entry.instance().service())
                        .ifPresent(answers -> answers.replaced(Target.of(entry.instance())));
                return new ClientInstance(entry, update.seed());
            });
            it.isOfCluster |= isTrusted();
            boolean isConfirmed = entry.isRegistered() && !entry.state().mayHaveStopped();
            // What a lonely seed last heard of another node may be older than what the client knows.
            it.isMissing = !isTrusted() && !isConfirmed && !it.source.equals(update.seed());
            if (!it.isMissing) {
                it.entry = entry;
                it.source = update.seed();
                it.isLost = !isConfirmed;
            }
            if (isConfirmed) {
                processes.add(entry.node().address());
                ports.add(Target.of(entry.instance()));
            }
        }
        Set<NodeId> lost = Set.copyOf(update.lost());
        instances.entrySet().removeIf(each -> {
            if (listed.contains(each.getKey())) {
                return false;
            }
            ClientInstance it = each.getValue();
            NodeId node = it.entry.node();
            // A live node lists all of its instances, and no two programs share a port.
            boolean isReplaced = processes.contains(node.address())
                    || (it.entry.instance().port() != 0 && ports.contains(Target.of(it.entry.instance())));
            it.isLost |= lost.contains(node);
            boolean hasLeft = !it.isLost;
            boolean isKnown = isTrusted() || it.source.equals(update.seed());
            it.isMissing = true;
            return isReplaced
                    || (isKnown
                            && (hasLeft
                                    || !it.entry.isUp()
                                    || !it.entry.instance().canBeProbed()));
        });
    }

    private void checkPorts(long nowNanos) {
        List<ClientInstance> due = instances.values().stream()
                .filter(it -> it.needsCheck(calls, nowNanos))
                .sorted(Comparator.comparingLong(it -> -it.checkAgeNanos(nowNanos)))
                .limit(MAX_CHECKS)
                .toList();
        for (ClientInstance it : due) {
            Result result = portCheck.apply(it.entry.instance());
            it.checked(result, nowNanos);
            if (result == Result.NO_REPLY) {
                return;
            }
        }
    }

    private void list(long nowNanos) {
        List<CatalogEntry> entries = new ArrayList<>();
        instances.values().removeIf(it -> {
            Optional<CatalogEntry> entry = it.decide(isTrusted(), calls, nowNanos);
            entry.ifPresent(entries::add);
            return entry.isEmpty();
        });
        doubted = instances.values().stream()
                .filter(ClientInstance::isDoubted)
                .map(it -> Id.of(it.entry))
                .collect(Collectors.toSet());
        Map<String, List<CatalogEntry>> services = new HashMap<>(entries.stream()
                .sorted(ORDER)
                .collect(Collectors.groupingBy(it -> key(it.instance().service()), Collectors.toUnmodifiableList())));
        catalog.services().forEach(it -> services.putIfAbsent(key(it), List.of()));
        services.entrySet().removeIf(it -> it.getValue().equals(catalog.all(it.getKey())));
        catalog = catalog.with(services);
    }

    /** Passes the seed's doubts on to the load balancers, where they take the place of unanswered pings. */
    public void sweep(long nowNanos) {
        calls.sweep(
                catalog,
                members -> Set.of(),
                it -> doubted.contains(Id.of(it)) ? PingReply.OVERDUE : PingReply.RECEIVED,
                nowNanos);
    }

    private static String key(String service) {
        return service.toLowerCase(Locale.ROOT);
    }
}
