package io.gossipdiscovery.internal.balancer;

import static io.gossipdiscovery.internal.balancer.CalledInstances.catalog;
import static io.gossipdiscovery.internal.balancer.CalledInstances.node;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.Unresponsive.Failure;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTrackerTest {
    private final CalledInstances stock = new CalledInstances(1, 2, 3);
    private final List<Long> scheduled = new ArrayList<>();
    private final AnswerTracker tracker = new AnswerTracker(new CopyOnWriteArrayList<>(), scheduled::add);
    private final Catalog catalog = catalog(InstanceState.UP);

    AnswerTrackerTest() {
        tracker.add(Caller.of("Stock", stock.balancer));
    }

    @Test
    void aWaitingCallIsEvidenceOnlyWhileItsPingIsOverdue() {
        stock.start(1);
        assertThat(sweep(PingReply.RECEIVED, 39)).isEmpty();
        assertThat(sweep(PingReply.RECEIVED, 1)).containsExactly(node(1).address());

        sweep(PingReply.PENDING, 10);
        assertThat(picks()).contains(1);
        sweep(PingReply.OVERDUE, 10);
        assertThat(picks()).doesNotContain(1);

        scheduled.clear();
        assertThat(sweep(PingReply.RECEIVED, 10)).as("one probe for each call").isEmpty();
        assertThat(picks()).contains(1);
        assertThat(scheduled).as("no sweep without a call").isEmpty();
    }

    @Test
    void aCallSchedulesASweepAgainIfTheEarlierOneWasLost() {
        stock.start(1);
        stock.start(2);
        tracker.reset();
        stock.start(1);

        assertThat(scheduled).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, CONNECTION", "TLS, HANDSHAKE", "BROKEN, TIMEOUT", ", TIMEOUT"})
    void aSilentInstanceIsReportedAfterThirtySecondsUntilItAnswers(
            @Nullable ConnectionFailure fault, Failure reported) {
        stock.callFor(10);
        stock.behaviors.put(1, fault == null ? call -> {} : stock.fails(fault));

        stock.callFor(29);
        assertThat(tracker.review(catalog, stock.now)).isEmpty();
        stock.callFor(2);
        assertThat(tracker.review(catalog, stock.now))
                .map(Unresponsive::failure)
                .containsExactly(reported);

        stock.behaviors.clear();
        stock.callFor(14);
        assertThat(tracker.review(catalog, stock.now)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, false, 90", "TLS, false, 90", "REFUSED, true, 0", ", false, 0"})
    void callsThatNoInstanceServesAreAnOutageOnStrongEvidence(
            @Nullable ConnectionFailure failure, boolean isOtherServing, int seconds) {
        for (int second = 0; second <= 90; second++) {
            stock.pass(ofSeconds(1));
            fail(failure);
            if (isOtherServing) {
                stock.start(2).end(Outcome.SUCCESS, stock.now);
            }
        }
        assertThat(tracker.outages(catalog, stock.now))
                .isEqualTo(seconds == 0 ? Map.of() : Map.of("stock", ofSeconds(seconds)));

        stock.start(1).end(Outcome.SUCCESS, stock.now);
        assertThat(tracker.outages(catalog, stock.now)).isEmpty();
    }

    @Test
    void theOnlyCalledInstanceIsReportedUntilItIsNoLongerCalled() {
        for (int second = 0; second < 30; second++) {
            assertThat(tracker.review(catalog, stock.now)).isEmpty();
            fail(null);
            stock.pass(ofSeconds(1));
        }
        assertThat(tracker.review(catalog, stock.now))
                .map(Unresponsive::failure)
                .containsExactly(Failure.TIMEOUT);

        stock.pass(ofMinutes(2));
        assertThat(tracker.review(catalog, stock.now)).isEmpty();
    }

    @Test
    void aSuccessorAtTheSameAddressIsNotReportedForTheFailuresOfACrash() {
        for (int second = 0; second < 60; second++) {
            fail(ConnectionFailure.REFUSED);
            stock.pass(ofSeconds(1));
            assertThat(tracker.review(catalog(InstanceState.DEAD), stock.now)).isEmpty();
        }

        stock.pass(ofSeconds(60));
        assertThat(tracker.review(catalog, stock.now)).isEmpty();
    }

    @Test
    void anInstanceIsForgottenWhenItLeavesTheCatalogOrIsNoLongerCalled() {
        stock.start(1).end(Outcome.SUCCESS, stock.now);
        stock.start(9).end(Outcome.SUCCESS, stock.now); // from another registry
        tracker.review(catalog, stock.now);

        tracker.review(CatalogSnapshot.empty(), stock.now);
        assertThat(stock.balancer.records()).map(it -> it.target).containsExactly(CalledInstances.target(9));

        stock.pass(ofMinutes(6));
        tracker.review(CatalogSnapshot.empty(), stock.now);
        assertThat(stock.balancer.records()).isEmpty();
    }

    /** Lets a call to the first instance fail to connect, or else time out. */
    private void fail(@Nullable ConnectionFailure failure) {
        Call<Integer> call = stock.start(1);
        if (failure == null) {
            call.end(Outcome.TIMEOUT, stock.now);
        } else {
            call.end(failure, stock.now);
        }
    }

    private List<Integer> picks() {
        return List.of(stock.pick(), stock.pick(), stock.pick());
    }

    private List<Address> sweep(PingReply reply, long afterMillis) {
        stock.pass(ofMillis(afterMillis));
        List<Address> probed = new ArrayList<>();
        tracker.sweep(
                catalog,
                members -> {
                    probed.addAll(members);
                    return Set.of();
                },
                any -> reply,
                stock.now);
        return probed;
    }
}
