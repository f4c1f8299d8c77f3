package io.gossipdiscovery.internal.calls;

import static io.gossipdiscovery.internal.calls.CalledInstances.catalog;
import static io.gossipdiscovery.internal.calls.CalledInstances.node;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.calls.Unresponsive.Failure;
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

class CalledServicesTest {
    private final CalledInstances stock = new CalledInstances(1, 2, 3);
    private final List<Long> scheduled = new ArrayList<>();
    private final CalledServices tracker = new CalledServices(new CopyOnWriteArrayList<>(), scheduled::add);
    private final Catalog catalog = catalog(InstanceState.UP);

    CalledServicesTest() {
        tracker.add(stock.balancer);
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
        tracker.pings().reset();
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
        assertThat(review(catalog)).isEmpty();
        stock.callFor(2);
        assertThat(review(catalog)).map(Unresponsive::failure).containsExactly(reported);

        stock.behaviors.clear();
        stock.callFor(14);
        assertThat(review(catalog)).isEmpty();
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

    @Test
    void aQuietCallerKeepsReportingAnInstanceThatItRarelyTries() {
        for (int second = 0; second < 3600; second += 5) {
            Call<Integer> call = stock.start(stock.pick());
            (call.instance() == 1
                            ? stock.fails(ConnectionFailure.REFUSED)
                            : stock.ends(Outcome.SUCCESS, CalledInstances.QUICK))
                    .accept(call);
            stock.pass(ofSeconds(5));
            int reported = review(catalog).size();

            assertThat(reported == 1 || second < 600).as("second %d", second).isTrue();
        }
    }

    @Test
    void threadsThatAreTakenOneByOneAreAnOutageAfterTheLastAnswer() {
        for (int thread = 0; thread < 10; thread++) {
            Call<Integer> call = stock.start(1);
            stock.balancer.blocks(call);
            stock.ends(Outcome.TIMEOUT, ofMinutes(60)).accept(call);
            stock.callFor(5);
            assertThat(down()).isEmpty();
        }

        stock.pass(ofSeconds(90));

        assertThat(down().get(0).length()).isBetween(ofSeconds(90), ofSeconds(91));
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

        assertThat(down(CatalogSnapshot.empty(), DownService.Cause.NO_INSTANCE)).isEmpty();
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
        assertThat(down(CatalogSnapshot.empty(), null))
                .map(DownService::cause)
                .containsExactly(DownService.Cause.NO_INSTANCE);
        assertThat(down()).isEmpty();
    }

    @Test
    void replacementsThatHangTooAreAnOutage() {
        stock.callFor(10);
        review(catalog);
        review(CatalogSnapshot.empty());

        stock.offered.forEach(it -> stock.behaviors.put(it, call -> {}));
        stock.callFor(35);

        assertThat(down()).hasSize(1);
    }

    private List<Unresponsive> review(Catalog listed) {
        tracker.review(listed, null, stock.now);
        return tracker.unresponsive();
    }

    private List<DownService> down(Catalog listed, DownService.@Nullable Cause certain) {
        tracker.review(listed, certain, stock.now);
        return tracker.downServices();
    }

    private List<DownService> down() {
        return down(catalog, null);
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
            assertThat(review(catalog(InstanceState.DEAD))).isEmpty();
        }

        stock.pass(ofSeconds(60));
        assertThat(review(catalog)).isEmpty();
    }

    @Test
    void anInstanceIsForgottenWhenItLeavesTheCatalogOrIsNoLongerCalled() {
        stock.start(1).end(Outcome.SUCCESS, stock.now);
        stock.start(9).end(Outcome.SUCCESS, stock.now); // from another registry
        review(catalog);

        review(CatalogSnapshot.empty());
        assertThat(stock.balancer.statistics(stock.now).keySet()).containsExactly(CalledInstances.target(9));

        stock.pass(ofMinutes(6));
        review(CatalogSnapshot.empty());
        assertThat(stock.balancer.statistics(stock.now - ofMinutes(6).toNanos()))
                .isEmpty();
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
        tracker.pings()
                .run(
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
