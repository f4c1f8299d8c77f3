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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    @ValueSource(strings = {"refused", "timeout", "cancelled without a report", "proxy"})
    void aServiceIsDownAfterThirtySecondsWithoutAnAnswerUntilOneComes(String fault) {
        stock.callFor(10);
        Consumer<Call<Integer>> behavior = switch (fault) {
            case "refused" -> stock.fails(ConnectionFailure.REFUSED);
            case "timeout" -> stock.ends(Outcome.TIMEOUT, ofSeconds(5));
            case "proxy" -> stock.ends(Outcome.UNAVAILABLE, CalledInstances.QUICK);
            default -> call -> {};
        };
        stock.behaviors.putAll(Map.of(1, behavior, 2, behavior));
        stock.callFor(60);
        assertThat(down()).as("while one instance answers").isEmpty();

        stock.behaviors.put(3, behavior);
        stock.callFor(29);
        assertThat(down()).isEmpty();
        stock.callFor(3);
        assertThat(down()).hasSize(1);
        stock.callFor(58);
        assertThat(down().get(0).length()).isBetween(ofSeconds(88), ofSeconds(91));

        stock.start(1).end(Outcome.ERROR, stock.now);
        assertThat(down()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 10, true", "false, 10, false", "true, 0, false"})
    void aSingleWaitingCallIsAnOutageOnlyIfItBlocksAfterAnAnswer(boolean blocks, int warmUp, boolean isDown) {
        stock.callFor(warmUp);
        Call<Integer> call = stock.start(1);
        if (blocks) {
            stock.balancer.blocks(call);
        }

        stock.pass(ofMinutes(20));

        assertThat(!down().isEmpty()).isEqualTo(isDown);
    }

    @Test
    void longPollsAreNoOutage() {
        for (int i = 0; i < 5; i++) {
            Call<Integer> call = stock.start(1);
            stock.balancer.blocks(call);
            stock.pass(ofMinutes(1));
            assertThat(down()).isEmpty();
            call.end(Outcome.SUCCESS, stock.now);
            stock.callFor(60);
        }
    }

    @Test
    void anOldFailureAndARunningCallAreNoOutage() {
        stock.callFor(10);
        fail(ConnectionFailure.REFUSED);
        stock.pass(ofSeconds(60));
        stock.start(2);
        stock.start(3);

        assertThat(down()).isEmpty();
    }

    @Test
    void aNameThatWasNeverListedIsNoOutage() {
        for (int second = 0; second < 60; second++) {
            stock.balancer.foundNoInstance(stock.now);
            stock.pass(ofSeconds(1));
        }

        assertThat(tracker.downServices(CatalogSnapshot.empty(), DownService.Cause.NO_INSTANCE, stock.now))
                .isEmpty();
    }

    @Test
    void callsThatAreOfferedNoInstanceAreAnOutageUntilTheServiceComesBack() {
        for (int second = 0; second < 60; second++) {
            down();
            stock.balancer.foundNoInstance(stock.now);
            stock.pass(ofSeconds(1));
        }
        assertThat(down()).map(DownService::cause).containsExactly(DownService.Cause.NO_ANSWER);

        stock.balancer.foundNoInstance(stock.now);
        assertThat(tracker.downServices(CatalogSnapshot.empty(), null, stock.now))
                .map(DownService::cause)
                .containsExactly(DownService.Cause.NO_INSTANCE);
        assertThat(down()).isEmpty();
    }

    @Test
    void replacementsThatHangTooAreAnOutage() {
        stock.callFor(10);
        tracker.review(catalog, stock.now);
        tracker.review(CatalogSnapshot.empty(), stock.now);

        stock.offered.forEach(it -> stock.behaviors.put(it, call -> {}));
        stock.callFor(35);

        assertThat(down()).hasSize(1);
    }

    private List<DownService> down() {
        return tracker.downServices(catalog, null, stock.now);
    }

    @Test
    void aServiceIsDownUntilItIsNoLongerCalled() {
        for (int second = 0; second <= 30; second++) {
            assertThat(down()).isEmpty();
            fail(null);
            stock.pass(ofSeconds(1));
        }

        assertThat(down()).hasSize(1);
        stock.pass(ofMinutes(2));
        assertThat(down()).isEmpty();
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
