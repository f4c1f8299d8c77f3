package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.hosts;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.target;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.TIMED_OUT;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.routing.Candidate;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EjectionTest {
    private BalancerFixture stock = new BalancerFixture();

    @BeforeEach
    void listThree() {
        stock.list(healthy("a"), healthy("b"), healthy("c"));
    }

    @ParameterizedTest
    @EnumSource(names = "BROKEN", mode = EnumSource.Mode.EXCLUDE)
    void aFailedConnectionEjectsAtOnce(ConnectionFailure failure) {
        stock.failToConnect(failure, "a");

        assertThat(stock.call(100)).containsOnly("b", "c");
    }

    @Test
    void anEjectionIsReportedOnlyAfterASecondFailure() {
        stock.failToConnect(REFUSED, "a");
        assertThat(stock.balancer.snapshot(stock.now).ejections()).isEmpty();

        stock.failToConnect(REFUSED, "a");
        assertThat(stock.balancer.snapshot(stock.now).ejections()).containsOnlyKeys(target("a"));
        assertThat(stock.events()).containsExactly("EJECTED a");
    }

    @Test
    void aTrialThatIsAnsweredEndsTheEjection() {
        stock.failToConnect(REFUSED, "a");
        stock.callFor(Duration.ofMillis(1200));

        assertThat(stock.call(6)).contains("a");
        assertThat(stock.offer(CandidateSubset.PREFERRED)).contains("a");
        assertThat(stock.events()).isEmpty();
    }

    @Test
    void anEjectedPriorityGetsTrialsAndThenItsCallsBack() {
        stock.list(healthy("eu"), BalancerFixture.standby("us"));
        stock.failToConnect(REFUSED, "eu", "eu");
        assertThat(stock.call(100)).containsOnly("us");

        stock.callFor(ofSeconds(22));

        assertThat(stock.call(100)).containsOnly("eu");
    }

    @Test
    void oneFailedConnectionCausesNoSlowStart() {
        stock.list(healthy("eu"), BalancerFixture.standby("us"));
        List<Call<String>> running = Stream.generate(stock::pick).limit(5).toList();
        stock.pass(BalancerFixture.CALL_TIME);
        stock.failToConnect(REFUSED, "eu");
        running.forEach(it -> it.end(SUCCESS, stock.now));

        stock.callFor(ofSeconds(2));

        assertThat(stock.call(100)).containsOnly("eu");
    }

    @Test
    void aPickThatStartsNoCallUsesUpATrial() {
        stock.list(healthy("eu"), BalancerFixture.standby("us"));
        stock.failToConnect(REFUSED, "eu");
        stock.call(10);
        stock.pass(ofSeconds(2));

        assertThat(Stream.generate(
                                () -> stock.balancer.pick(List.of(), stock.now).orElseThrow())
                        .limit(100))
                .containsOnlyOnce("eu");
    }

    @Test
    void strictRoundRobinSkipsAnEjectedInstance() {
        stock = new BalancerFixture(Rules.DEFAULT.ejectionTime(), false);
        listThree();
        stock.failToConnect(REFUSED, "a");

        assertThat(stock.call(4)).containsExactlyInAnyOrder("b", "b", "c", "c");
    }

    @Test
    void aPriorityThatIsCutOffCostsOneCallForEachInstance() {
        String[] cutOff = hosts("us", 20);
        List<Candidate<String>> all = Stream.concat(Stream.of(cutOff), Stream.of("ap"))
                .map(BalancerFixture::standby)
                .toList();
        stock.balancer.update(all, stock.now);

        for (int i = 0; i < cutOff.length; i++) {
            stock.pick().end(REFUSED, stock.now);
        }

        assertThat(stock.call(10)).containsOnly("ap");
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
    void anEjectionExpiresAfterTheEjectionTime() {
        stock.failToConnect(REFUSED, "a");

        stock.pass(Rules.DEFAULT.ejectionTime().minusNanos(1));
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
        assertThat(stock.balancer.engine().ejections()).isEmpty();
    }
}
