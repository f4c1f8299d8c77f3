package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.catalog.ServiceAnswers.CALLS_PER_TRIAL;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Failure;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Unresponsive;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAnswersTest {
    private final List<Long> scheduled = new ArrayList<>();
    private final AnswerTracker tracker = new AnswerTracker(scheduled::add);
    private final ServiceAnswers answers = tracker.of("Stock");
    private final AtomicInteger turn = new AtomicInteger();
    private Catalog catalog = catalog(InstanceState.UP);

    /** Near the maximum, because {@code System.nanoTime()} may overflow. */
    private long now = Long.MAX_VALUE - 5;

    @Test
    void atMostHalfOfTheOfferedEntriesArePassedOver() {
        refuse(1);
        assertThat(passOver(1, 1)).as("a sticky session").isEmpty();
        assertThat(passOver(1, 1, 2)).containsExactly(target(1));
        assertThat(passOver(1, 1, 1, 2)).as("two thirds of the weight").isEmpty();

        refuse(2);
        assertThat(passOver(1, 1, 2, 3)).isEmpty();
        assertThat(passOver(1, 1, 2, 3, 3)).containsExactlyInAnyOrder(target(1), target(2));
    }

    @Test
    void aSuspectCountsTowardsTheHalf() {
        refuse(2);
        catalog = catalog(InstanceState.SUSPECT);

        assertThat(passOver(2, 2, 3)).isEmpty();
        assertThat(passOver(2, 2, 3, 4)).containsExactly(target(2));
    }

    @Test
    void theOthersShareTheCallsEvenlyUntilOneAnswerBringsAnInstanceBack() {
        refuse(1);
        assertThat(choices(4)).containsExactlyInAnyOrder(2, 2, 3, 3);

        answers.answered(target(1), 503, now, now);
        assertThat(choices(3)).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aTrialNeedsBothAPauseAndOtherCalls() {
        refuse(1);
        now += SECONDS.toNanos(20);
        assertThat(passOver(1, 1, 2)).isNotEmpty();

        answerCalls(2, CALLS_PER_TRIAL, 0);
        assertThat(passOver(1, 1, 2)).isEmpty();

        refuse(1);
        answerCalls(2, CALLS_PER_TRIAL, 0);
        assertThat(passOver(1, 1, 2)).isNotEmpty();
    }

    @Test
    void aWaitingCallIsEvidenceOnlyWhileItsPingIsOverdue() {
        answers.started(target(1), now);
        assertThat(sweep(PingReply.RECEIVED, 39)).isEmpty();
        assertThat(sweep(PingReply.RECEIVED, 1)).containsExactly(node(1).address());

        sweep(PingReply.PENDING, 50);
        assertThat(passOver(1, 1, 2)).isEmpty();
        sweep(PingReply.OVERDUE, 50);
        assertThat(passOver(1, 1, 2)).isNotEmpty();

        scheduled.clear();
        assertThat(sweep(PingReply.RECEIVED, 50)).as("one probe for each call").isEmpty();
        assertThat(passOver(1, 1, 2)).isEmpty();
        assertThat(scheduled).as("no sweep without a call").isEmpty();
    }

    @Test
    void aSlowInstanceLosesNoCallToOneThatAnswersWithServerErrors() {
        assertThat(callsToASlowInstanceBesideOneThatAnswers(500)).isEqualTo(50);
    }

    @Test
    void aSlowInstanceLosesCallsToOneThatServesThem() {
        assertThat(callsToASlowInstanceBesideOneThatAnswers(200)).isLessThan(20);
    }

    /** Sends 100 calls in five seconds, within which the first instance answers none, and the second one all at once. */
    private int callsToASlowInstanceBesideOneThatAnswers(int status) {
        int calls = 0;
        for (int i = 0; i < 100; i++) {
            int chosen = answers.choose(List.of(1, 2), turn, ServiceAnswersTest::target, catalog, now);
            answers.started(target(chosen), now);
            if (chosen == 1) {
                calls++;
            } else {
                answers.answered(target(chosen), status, now, now);
            }
            now += MILLISECONDS.toNanos(50);
        }
        return calls;
    }

    @Test
    void aCallSchedulesASweepAgainIfTheEarlierOneWasLost() {
        answers.started(target(1), now);
        answers.started(target(2), now);
        tracker.reset();
        answers.started(target(1), now);

        assertThat(scheduled).hasSize(2);
    }

    @Test
    void nothingIsPassedOverForAMinuteAfterTheRemainingInstancesBeginToTimeOut() {
        refuse(1);
        assertThat(passOver(1, 1, 2)).isNotEmpty();

        for (int i = 0; i < ServiceAnswers.OVERLOAD_TIMEOUTS; i++) {
            fail(2, Failure.TIMEOUT);
        }
        assertThat(passOver(1, 1, 2)).isEmpty();

        now += OverloadGuard.PAUSE_NANOS;
        refuse(1);
        assertThat(passOver(1, 1, 2)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"429, false", "503, false", "429, true"})
    void nothingIsPassedOverOnceTheRemainingInstancesBeginToTurnRequestsAway(int status, boolean isUsual) {
        if (isUsual) {
            answers.answered(target(2), status, now, now);
        }
        refuse(1);
        for (int i = 0; i < ServiceAnswers.OVERLOAD_TIMEOUTS; i++) {
            assertThat(passOver(1, 1, 2)).isNotEmpty();
            answers.answered(target(2), status, now, now);
        }

        assertThat(passOver(1, 1, 2).isEmpty()).isEqualTo(!isUsual);
    }

    @Test
    void nothingIsPassedOverWhileTheRemainingInstancesHaveAStandingQueue() {
        answerCalls(2, 1, 10);
        refuse(1);
        assertThat(passOver(1, 1, 2)).isNotEmpty();

        answerCalls(2, 2, 600);
        assertThat(passOver(1, 1, 2)).as("the backlog of a pause").isNotEmpty();
        now += MILLISECONDS.toNanos(500);
        answerCalls(2, 1, 600);
        assertThat(passOver(1, 1, 2)).isEmpty();

        answerCalls(2, 1, 10);
        assertThat(passOver(1, 1, 2)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CONNECTION, false, 90", "HANDSHAKE, false, 90", "CONNECTION, true, 0", "TIMEOUT, false, 0"})
    void callsThatNoInstanceServesAreAnOutageOnStrongEvidence(Failure failure, boolean isOtherServing, int seconds) {
        for (int second = 0; second <= 90; second++) {
            now += SECONDS.toNanos(1);
            fail(1, failure);
            answerCalls(2, isOtherServing ? 1 : 0, 0);
        }

        assertThat(tracker.outages(catalog, now))
                .isEqualTo(seconds == 0 ? Map.of() : Map.of("stock", Duration.ofSeconds(seconds)));
        answerCalls(1, 1, 0);
        assertThat(tracker.outages(catalog, now)).isEmpty();
    }

    @Test
    void theOnlyCalledInstanceIsReportedUntilItIsNoLongerCalled() {
        for (int second = 0; second < 30; second++) {
            assertThat(tracker.review(catalog, now)).isEmpty();
            fail(1, Failure.TIMEOUT);
            now += SECONDS.toNanos(1);
        }
        assertThat(tracker.review(catalog, now)).map(Unresponsive::failure).containsExactly(Failure.TIMEOUT);

        assertThat(tracker.review(catalog, now + ServiceAnswers.IDLE_NANOS)).isEmpty();
    }

    @Test
    void aSuccessorAtTheSameAddressIsNotReportedForTheFailuresOfACrash() {
        for (int second = 0; second < 60; second++) {
            refuse(1);
            now += SECONDS.toNanos(1);
            assertThat(tracker.review(catalog(InstanceState.DEAD), now)).isEmpty();
        }

        assertThat(tracker.review(catalog, now + SECONDS.toNanos(60))).isEmpty();
    }

    private void refuse(int instance) {
        fail(instance, Failure.CONNECTION);
    }

    private void fail(int instance, Failure failure) {
        answers.started(target(instance), now);
        answers.failed(target(instance), failure, now);
    }

    private void answerCalls(int instance, int count, long millis) {
        for (int i = 0; i < count; i++) {
            answers.started(target(instance), now);
            answers.answered(target(instance), 200, now - MILLISECONDS.toNanos(millis), now);
        }
    }

    private Set<Target> passOver(int chosen, Integer... offered) {
        return answers.passOver(target(chosen), List.of(offered), ServiceAnswersTest::target, catalog, now);
    }

    private List<Integer> choices(int count) {
        return Stream.generate(() -> answers.choose(List.of(1, 2, 3), turn, ServiceAnswersTest::target, catalog, now))
                .limit(count)
                .toList();
    }

    private List<Address> sweep(PingReply reply, long afterMillis) {
        now += MILLISECONDS.toNanos(afterMillis);
        List<Address> probed = new ArrayList<>();
        tracker.sweep(
                catalog,
                members -> {
                    probed.addAll(members);
                    return Set.of();
                },
                any -> reply,
                now);
        return probed;
    }

    private static Target target(int instance) {
        return new Target("10.0.0." + instance, 80);
    }

    private static NodeId node(int instance) {
        return new NodeId(Address.of(target(instance).host(), 7946), 1);
    }

    private static Catalog catalog(InstanceState ofFirst) {
        List<CatalogEntry> entries = IntStream.rangeClosed(1, 4)
                .mapToObj(it -> new CatalogEntry(
                        node(it),
                        Instance.of("stock", "stock-" + it, target(it).host(), 80),
                        it == 1 ? ofFirst : InstanceState.UP,
                        true,
                        false,
                        false))
                .toList();
        return CatalogSnapshot.empty().with(Map.of("stock", entries));
    }
}
