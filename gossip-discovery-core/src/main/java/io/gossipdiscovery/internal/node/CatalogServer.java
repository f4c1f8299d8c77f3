package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate.Bucket;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.encryption.ReadOnlyClientCipher;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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

    private @Nullable Catalog divided;
    private List<Bucket> buckets = List.of();
    private List<Member> scanned = List.of();
    private List<NodeId> dead = List.of();

    /** The services with an instance that may have stopped. */
    private List<String> doubtful = List.of();

    public CatalogServer(long nowNanos) {
        startNanos = nowNanos;
        lastTurnNanos = nowNanos;
    }

    /**
     * Returns the encoded answer to a client.
     *
     * @param members the members, this node first
     * @param hasJoined whether this node has a peer's member list, and is not isolated
     */
    public byte[] answer(
            ReadOnlyRequest.Changes request, Catalog catalog, List<Member> members, boolean hasJoined, long nowNanos) {
        if (catalog != divided) {
            divide(catalog);
        }
        // A client may call any service, and the node checks the ports of a lost instance often only if it is looked
        // up.
        doubtful.forEach(catalog::select);
        List<Bucket> changed = buckets.stream()
                .filter(it -> it.hash() != request.hashes().get(it.index()))
                .toList();
        boolean isNew = nowNanos - startNanos < CatalogUpdate.SETTLING_TIME.toNanos();
        long pauseNanos =
                Math.min(Math.max(lastTurnNanos - nowNanos, MIN_PAUSE_NANOS), CatalogUpdate.MAX_PAUSE.toNanos());
        boolean hasPeer = hasJoined && members.stream().skip(1).anyMatch(it -> it.status() == MemberStatus.ALIVE);
        if (members != scanned && !changed.isEmpty()) {
            scanned = members;
            dead = members.stream()
                    .filter(it -> it.status() == MemberStatus.DEAD)
                    .map(Member::id)
                    .toList();
        }
        List<NodeId> lost = changed.isEmpty() ? List.of() : dead;
        byte[] answer = request.encodeResponse(
                new CatalogUpdate(members.get(0).id(), hasPeer, isNew, Duration.ofNanos(pauseNanos), changed, lost));
        lastTurnNanos = nowNanos + pauseNanos + (long) (ReadOnlyClientCipher.costNanos(answer.length) / SHARE);
        return answer;
    }

    private void divide(Catalog catalog) {
        Map<Integer, List<CatalogEntry>> entries = catalog.services().stream()
                .flatMap(it -> catalog.all(it).stream())
                .collect(Collectors.groupingBy(Bucket::indexOf));
        buckets = IntStream.range(0, CatalogUpdate.BUCKETS)
                .mapToObj(i -> bucket(i, entries.getOrDefault(i, List.of())))
                .toList();
        doubtful = catalog.services().stream()
                .filter(it ->
                        catalog.all(it).stream().anyMatch(entry -> entry.state().mayHaveStopped()))
                .toList();
        divided = catalog;
    }

    /** Hashes only the buckets that have changed, because this runs on the event loop. */
    private Bucket bucket(int index, List<CatalogEntry> entries) {
        boolean isSame = !buckets.isEmpty() && buckets.get(index).entries().equals(entries);
        return isSame ? buckets.get(index) : Bucket.of(index, entries);
    }
}
