package io.gossipdiscovery.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Tries;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingServiceTrackerTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private static final Catalog EMPTY = CatalogSnapshot.empty();

    private final MissingServiceTracker called = new MissingServiceTracker();

    @Test
    void aNameStaysForAnHourAfterTheLastTry() {
        called.add("stock", Found.NOWHERE, START);
        called.add("stock", Found.NOWHERE, START.plusSeconds(600));

        assertThat(called.list(START.plusSeconds(4199))).map(Tries::first).containsExactly(START);
        assertThat(called.list(START.plusSeconds(4200))).isEmpty();
    }

    @Test
    void aCallThatFindsAnInstanceEndsTheFailure() {
        called.add("stock", Found.NOWHERE, START);
        called.add("STOCK", Found.BY_GOSSIP, START);

        assertThat(called.list(START)).isEmpty();
    }

    @Test
    void aNameThatNoServiceCanHaveIsNotRecorded() {
        for (String name : List.of("", "${db.password}", "two words", "a\nb", "x".repeat(129))) {
            called.add(name, Found.NOWHERE, START);
        }

        assertThat(called.list(START)).isEmpty();
    }

    @Test
    void manyLongNamesNeedLimitedMemoryAndTheLatestStay() {
        for (int i = 0; i < 1000; i++) {
            called.add(i + "x".repeat(120), Found.NOWHERE, START.plusSeconds(i));
        }

        assertThat(called.list(START.plusSeconds(1000)))
                .hasSize(MissingServiceTracker.MAX_NAMES)
                .allMatch(it -> it.service().matches("9\\d\\dx{97}"));
    }

    @Test
    void onlyANameWithoutAnyInstanceIsAnnouncedUntilItsCallsStop() {
        for (Found it : Found.values()) {
            called.add(it.name(), it, START.minusSeconds(2));
            called.add(it.name(), it, START);
        }

        called.add("once", Found.NOWHERE, START);

        assertThat(called.toAnnounce(any -> false, START.plusSeconds(59))).containsExactly("NOWHERE");
        assertThat(called.toAnnounce(any -> false, START.plusSeconds(60))).isEmpty();
    }

    @Test
    void aNameIsNoLongerAnnouncedOnceItsServiceHasJoined() {
        called.add("STOCK", Found.NOWHERE, START.minusSeconds(2));
        called.add("STOCK", Found.NOWHERE, START);
        NodeMetadata stock = NodeMetadata.first(Map.of()).next(List.of(Instance.of("stock", "1", "10.0.0.1", 80)));
        Member member = new Member(TestNode.nodeId(1, 1), MemberStatus.ALIVE, 1, Optional.of(stock));

        assertThat(called.toAnnounce(
                        it -> Router.isHealthy(
                                new CatalogKeeper().update(List.of(member), 0).all(it)),
                        START))
                .isEmpty();
    }

    /** A scanner sends a gateway new names, while the application calls stock once a second. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 50})
    void aFloodOfNamesHidesNoRegularOne(int perSecond) {
        for (int second = 1; second <= 600; second++) {
            Instant now = START.plusMillis(1001L * second);
            for (int i = 0; i < perSecond; i++) {
                called.add("scan-" + second + "-" + i, Found.NOWHERE, now);
            }
            if (second >= 100) {
                called.add("stock", Found.NOWHERE, now);
            }
            if (second % 5 == 0) {
                List<String> next = called.toAnnounce(any -> false, now);
                assertThat(next).as("second %d", second).isEqualTo(second < 105 ? List.of() : List.of("stock"));
            }
        }
    }
}
