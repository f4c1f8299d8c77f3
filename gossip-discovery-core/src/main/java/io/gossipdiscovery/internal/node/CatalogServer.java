package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate.Bucket;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.encryption.ReadOnlyClientCipher;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Answers the applications in client mode. Each answer tells the client when to ask again, so that more clients only
 * make all of them slower, and none runs into the rate limit of read-only requests. Not thread-safe.
 */
public final class CatalogServer {
    /** The pause between the requests of a client while the seed has few of them. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The share of the rate limit that clients may use. The rest remains for the command line. */
    private static final double SHARE = 0.75;

    private final long startNanos;

    /** The latest time at which a client was told to ask again. */
    private long lastTurnNanos;

    private CatalogSnapshot divided = CatalogSnapshot.empty();

    /** For each bucket, its entries by service. */
    private final Map<Integer, SortedMap<String, List<CatalogEntry>>> parts = new HashMap<>();

    /** The buckets whose entries have not changed since they were encoded. */
    private final Map<Integer, Bucket> buckets = new HashMap<>();

    /** The services with an instance that may have stopped. */
    private final Set<String> doubtful = new HashSet<>();

    public CatalogServer(long nowNanos) {
        startNanos = nowNanos;
        lastTurnNanos = nowNanos;
    }

    /**
     * Returns the encoded answer to a client.
     *
     * @param hasPeer whether this node has a peer's member list, is not isolated, and knows a peer that is alive
     * @param dead supplies the members that this node has declared dead
     */
    public byte[] answer(
            ReadOnlyRequest.Changes request,
            CatalogSnapshot catalog,
            NodeId self,
            boolean hasPeer,
            Supplier<List<NodeId>> dead,
            long nowNanos) {
        for (String service : catalog.changedSince(divided)) {
            // The catalog names all services if it has changed often, but keeps the lists that are still valid.
            if (catalog.all(service) != divided.all(service)) {
                divide(service, catalog.all(service));
            }
        }
        divided = catalog;
        // A client may call any service, and the node checks the ports of a lost instance often only if it is looked
        // up.
        doubtful.forEach(catalog::select);
        List<Bucket> changed = IntStream.range(0, CatalogUpdate.BUCKETS)
                .mapToObj(i -> buckets.computeIfAbsent(i, this::encode))
                .filter(it -> it.hash() != request.hashes().get(it.index()))
                .toList();
        boolean isNew = nowNanos - startNanos < CatalogUpdate.SETTLING_TIME.toNanos();
        long pauseNanos =
                Math.min(Math.max(lastTurnNanos - nowNanos, MIN_PAUSE_NANOS), CatalogUpdate.MAX_PAUSE.toNanos());
        List<NodeId> lost = changed.isEmpty() ? List.of() : dead.get();
        byte[] answer = request.encodeResponse(
                new CatalogUpdate(self, hasPeer, isNew, Duration.ofNanos(pauseNanos), changed, lost));
        lastTurnNanos = nowNanos + pauseNanos + (long) (ReadOnlyClientCipher.costNanos(answer.length) / SHARE);
        return answer;
    }

    /** Replaces the entries of one service, and discards only the buckets that change, because this runs on the event loop. */
    private void divide(String service, List<CatalogEntry> all) {
        Map<Integer, List<CatalogEntry>> byBucket = all.stream().collect(Collectors.groupingBy(Bucket::indexOf));
        for (int i = 0; i < CatalogUpdate.BUCKETS; i++) {
            List<CatalogEntry> entries = byBucket.get(i);
            if (!Objects.equals(entries, part(i).get(service))) {
                part(i).compute(service, (key, old) -> entries);
                buckets.remove(i);
            }
        }
        doubtful.remove(service);
        if (all.stream().anyMatch(it -> it.state().mayHaveStopped())) {
            doubtful.add(service);
        }
    }

    private SortedMap<String, List<CatalogEntry>> part(int index) {
        return parts.computeIfAbsent(index, key -> new TreeMap<>());
    }

    private Bucket encode(int index) {
        List<CatalogEntry> entries = new ArrayList<>();
        part(index).values().forEach(entries::addAll);
        return Bucket.of(index, entries);
    }
}
