package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.encryption.ReadOnlyClientCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogServerTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final NodeId SELF = new NodeId(Address.of("10.9.9.9", 7946), 1);

    private final CatalogServer server = new CatalogServer(0);
    private final List<Long> hashes = new ArrayList<>(Collections.nCopies(CatalogUpdate.BUCKETS, 0L));
    private int answerBytes;
    private long allocatedBytes;

    @Test
    void anAnswerHasOnlyWhatHasChanged() {
        CatalogSnapshot catalog = catalog(1000);
        assertThat(entries(ask(catalog, 0))).hasSize(1000);

        assertThat(ask(catalog(1000), 0).changed()).isEmpty();
        assertThat(answerBytes).isLessThan(100);
        assertThat(entries(ask(catalog(999), 0))).hasSizeLessThan(40);
    }

    @Test
    void aFurtherClientCostsOnlyCopiesOfItsAnswer() {
        CatalogSnapshot catalog = smallServices(5000);
        ask(catalog, 0);
        Collections.fill(hashes, 0L);

        assertThat(entries(ask(catalog, 0))).hasSize(5000);
        assertThat(allocatedBytes).isLessThan(6L * answerBytes);
    }

    /** The answer has a whole bucket, so the entries in it are the measure of the work. */
    @ParameterizedTest
    @ValueSource(ints = {1000, 10_000})
    void aChangeCostsInProportionToItsBucket(int instances) {
        CatalogSnapshot catalog = smallServices(instances);
        ask(catalog, 0);
        List<CatalogEntry> fewer = catalog.all("service-7").subList(0, 9);

        CatalogUpdate update = ask(catalog.with(Map.of("service-7", fewer)), 0);

        assertThat(update.changed()).hasSize(1);
        assertThat(allocatedBytes).isLessThan(20_000 + 3000L * entries(update).size());
    }

    @Test
    void aSeedThatHasFollowedTheChangesAnswersLikeANewOne() {
        CatalogSnapshot catalog = smallServices(500);
        // Some gaps are longer than the catalog's log of changes.
        for (int gap : List.of(1, 3, 20, 2)) {
            ask(catalog, 0);
            for (int i = 0; i < gap; i++) {
                String service = catalog.services().get(i);
                catalog = catalog.with(Map.of(
                        service,
                        catalog.all(service).subList(0, catalog.all(service).size() / 3)));
            }
        }
        ask(catalog, 0);

        ReadOnlyRequest.Changes request = new ReadOnlyRequest.Changes(hashes);
        byte[] answer = new CatalogServer(0).answer(request, catalog, SELF, true, List::of, 0);
        assertThat(request.decodeResponse(answer).orElseThrow().changed()).isEmpty();
    }

    @Test
    void aSeedIsNewForAMinute() {
        assertThat(ask(catalog(1), TimeUnit.SECONDS.toNanos(59)).isNew()).isTrue();
        assertThat(ask(catalog(1), TimeUnit.SECONDS.toNanos(60)).isNew()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "100, 550", "1000, 5300", "5000, 27000"})
    void moreClientsOnlyWaitLongerAndLeaveRoomWithinTheRateLimit(int clients, long longestPauseMillis) {
        CatalogSnapshot catalog = catalog(10);
        PriorityQueue<Long> turns = new PriorityQueue<>(Collections.nCopies(clients, 0L));
        long minute = TimeUnit.MINUTES.toNanos(1);
        long usedNanos = 0;

        for (long now = turns.remove(); now < 2 * minute; now = turns.remove()) {
            CatalogUpdate update = ask(catalog, now);
            turns.add(now + update.pause().toNanos());
            if (now >= minute) {
                usedNanos += ReadOnlyClientCipher.costNanos(answerBytes);
                assertThat(update.pause().toMillis()).isBetween(500L, longestPauseMillis);
            }
        }

        assertThat(usedNanos).isLessThan(minute * 4 / 5);
    }

    private CatalogUpdate ask(CatalogSnapshot catalog, long nowNanos) {
        ReadOnlyRequest.Changes request = new ReadOnlyRequest.Changes(hashes);
        allocatedBytes = -THREADS.getCurrentThreadAllocatedBytes();
        byte[] answer = server.answer(request, catalog, SELF, true, List::of, nowNanos);
        allocatedBytes += THREADS.getCurrentThreadAllocatedBytes();
        answerBytes = answer.length;
        CatalogUpdate update = request.decodeResponse(answer).orElseThrow();
        update.changed().forEach(it -> hashes.set(it.index(), it.hash()));
        return update;
    }

    private static List<CatalogEntry> entries(CatalogUpdate update) {
        return update.changed().stream().flatMap(it -> it.entries().stream()).toList();
    }

    private static CatalogSnapshot catalog(int instances) {
        return catalog(instances, i -> "orders");
    }

    private static CatalogSnapshot smallServices(int instances) {
        return catalog(instances, i -> "service-" + i / 10);
    }

    private static CatalogSnapshot catalog(int instances, IntFunction<String> service) {
        return CatalogSnapshot.empty()
                .with(IntStream.range(0, instances)
                        .mapToObj(i ->
                                entry(service.apply(i), Address.of("10.0.%d.%d".formatted(i / 250, i % 250 + 1), 7946)))
                        .collect(Collectors.groupingBy(it -> it.instance().service())));
    }

    private static CatalogEntry entry(String service, Address node) {
        Instance instance = Instance.of(service, node.host(), node.host(), 8080);
        return new CatalogEntry(new NodeId(node, 1), instance, InstanceState.UP, true, false, false);
    }
}
