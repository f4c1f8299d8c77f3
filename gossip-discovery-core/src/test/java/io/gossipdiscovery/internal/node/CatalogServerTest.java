package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.encryption.ReadOnlyClientCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogServerTest {
    private static final NodeId SELF = new NodeId(Address.of("10.9.9.9", 7946), 1);

    private final CatalogServer server = new CatalogServer(0);
    private final List<Long> hashes = new ArrayList<>(Collections.nCopies(CatalogUpdate.BUCKETS, 0L));
    private int answerBytes;

    @Test
    void anAnswerHasOnlyWhatHasChanged() {
        CatalogSnapshot catalog = catalog(1000);
        assertThat(entries(ask(catalog, 0))).hasSize(1000);

        assertThat(ask(catalog(1000), 0).changed()).isEmpty();
        assertThat(answerBytes).isLessThan(100);
        assertThat(entries(ask(catalog(999), 0))).hasSizeLessThan(40);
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
        byte[] answer = server.answer(
                request, catalog, List.of(new Member(SELF, MemberStatus.ALIVE, 0, Optional.empty())), true, nowNanos);
        answerBytes = answer.length;
        CatalogUpdate update = request.decodeResponse(answer).orElseThrow();
        update.changed().forEach(it -> hashes.set(it.index(), it.hash()));
        return update;
    }

    private static List<CatalogEntry> entries(CatalogUpdate update) {
        return update.changed().stream().flatMap(it -> it.entries().stream()).toList();
    }

    private static CatalogSnapshot catalog(int instances) {
        List<CatalogEntry> entries = IntStream.range(0, instances)
                .mapToObj(i -> Address.of("10.0.%d.%d".formatted(i / 250, i % 250 + 1), 7946))
                .map(it -> new CatalogEntry(
                        new NodeId(it, 1),
                        Instance.of("orders", it.host(), it.host(), 8080),
                        InstanceState.UP,
                        true,
                        false,
                        false))
                .toList();
        return CatalogSnapshot.empty().with(Map.of("orders", entries));
    }
}
