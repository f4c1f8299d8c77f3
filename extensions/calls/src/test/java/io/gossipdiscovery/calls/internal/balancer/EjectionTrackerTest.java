package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.hosts;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.target;
import static io.gossipdiscovery.calls.internal.balancer.Outcome.SUCCESS;
import static io.gossipdiscovery.internal.report.calls.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.report.calls.ConnectionFailure.TIMED_OUT;
import static io.gossipdiscovery.internal.report.calls.ConnectionFailure.UNKNOWN_HOST;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.routing.Candidate;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EjectionTrackerTest {
    private BalancerFixture stock = new BalancerFixture();

    @BeforeEach
    void listThree() {
        stock.list(healthy("a"), healthy("b"), healthy("c"));
    }

    @ParameterizedTest
    @EnumSource
    void aFailedConnectionEjectsAtOnce(ConnectionFailure failure) {
        stock.failToConnect(failure, "a");

        assertThat(stock.call(100)).containsOnly("b", "c");
    }

    @Test
    void anEjectionIsReportedOnlyAfterACheckHasConfirmedIt() {
        stock.failToConnect(REFUSED, "a");
        assertThat(stock.balancer.snapshot(stock.now).ejections()).isEmpty();

        stock.check("a");

        assertThat(stock.balancer.snapshot(stock.now).ejections()).containsOnlyKeys(target("a"));
        assertThat(stock.events()).containsExactly("EJECTED a");
    }

    @Test
    void aCheckThatConnectsEndsTheEjection() {
        stock.failToConnect(REFUSED, "a");

        assertThat(stock.check()).containsExactly("a");

        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
        assertThat(stock.events()).isEmpty();
    }

    @Test
    void anEjectedInstanceIsCheckedOnceASecond() {
        stock.failToConnect(REFUSED, "a");
        stock.check("a");
        stock.check("a");

        stock.pass(Duration.ofMillis(999));
        assertThat(stock.check("a")).isEmpty();
        stock.pass(Duration.ofMillis(1));
        assertThat(stock.check("a")).containsExactly("a");
        assertThat(stock.check("a")).isEmpty();
    }

    @Test
    void checksFindOutThatAWholePriorityIsCutOff() {
        String[] cutOff = hosts("us", 20);
        List<Candidate<String>> all = Stream.concat(Stream.of(cutOff), Stream.of("ap"))
                .map(BalancerFixture::standby)
                .toList();
        stock.balancer.update(all, stock.now);

        stock.failToConnect(REFUSED, "us-1");
        IntStream.range(0, 5).forEach(round -> stock.check(cutOff));

        assertThat(stock.call(10)).containsOnly("ap");
    }

    @Test
    void aCheckCanBeRequestedForAnInstanceWhoseCallsReportNothing() {
        stock.balancer.requestCheck("a", stock.now);
        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");

        stock.check("a");

        assertThat(stock.offer(CandidateSubset.PREFERRED)).doesNotContain("a");
    }

    @Test
    void ifAllInstancesAreEjectedAllAreCalled() {
        stock.failToConnect(REFUSED, "a", "b", "c");

        assertThat(stock.offer(CandidateSubset.PREFERRED)).containsExactly("a", "b", "c");
        assertThat(stock.balancer.pick(List.of(), stock.now)).isPresent();
    }

    @Test
    void onlyTheAnswerToALaterCallEndsAnEjection() {
        Call<String> earlier = stock.balancer.start("a", stock.now);
        stock.pass(ofSeconds(1));
        stock.failToConnect(REFUSED, "a");

        earlier.end(SUCCESS, stock.now);
        assertThat(stock.offer(CandidateSubset.PREFERRED)).doesNotContain("a");

        stock.balancer.start("a", stock.now).end(SUCCESS, stock.now);
        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
    }

    @Test
    void aConnectTimeoutDoesNotEjectAnInstanceThatAnswersMeanwhile() {
        Call<String> slow = stock.balancer.start("a", stock.now);
        stock.call(3);

        slow.end(TIMED_OUT, stock.now);

        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
    }

    @Test
    void oneResponseAfterADnsFailureReadmitsAllInstancesExceptThoseThatRefused() {
        stock.failToConnect(UNKNOWN_HOST, "a", "b");
        stock.failToConnect(REFUSED, "c");

        stock.balancer.start("a", stock.now).end(SUCCESS, stock.now);

        assertThat(stock.offer(CandidateSubset.PREFERRED)).containsExactly("a", "b");
    }

    @Test
    void anEjectionExpiresAfterTheEjectionTime() {
        stock.failToConnect(REFUSED, "a");

        stock.pass(Balancer.DEFAULT_EJECTION_TIME.minusNanos(1));
        assertThat(stock.offer(CandidateSubset.PREFERRED)).doesNotContain("a");
        stock.pass(Duration.ofNanos(1));
        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
    }

    @Test
    void anEjectionTimeOfZeroEjectsNothing() {
        stock = new BalancerFixture(Duration.ZERO, true);
        listThree();

        stock.failToConnect(REFUSED, "a");

        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
        assertThat(stock.check("a")).isEmpty();
    }
}
