package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does with the instances of members that it has lost. Member 1 is the node itself. */
class UnconfirmedInstancesTest {
    private static final Duration A_MOMENT = Duration.ofMillis(1100);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    /** How long Eureka lists an instance that sends no heartbeat. */
    private static final Duration LEASE = Duration.ofSeconds(90);

    private final CatalogKeeper keeper = new CatalogKeeper();
    private final Map<Integer, Member> members = new TreeMap<>();
    private final Map<String, Result> ports = new HashMap<>();
    private long now = Long.MAX_VALUE - 5;
    private int checks;
    private final ServiceCalls<Target> calls =
            new ServiceCalls<>("Orders", it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
    private boolean isCalling = true;

    UnconfirmedInstancesTest() {
        members.put(1, member(1, MemberStatus.ALIVE, List.of()));
        keeper.callers().add(calls);
    }

    @Test
    void anInstanceWhosePortAcceptsStaysAlsoAfterItsMemberIsForgotten() {
        lose(2);
        members.remove(2);
        update();

        pass(Duration.ofHours(3));

        assertThat(called()).containsExactly("2");
        assertThat(checks).as("one check a second").isBetween(10_790, 10_810);
    }

    @Test
    void aRefusedConnectionRemovesAnInstanceEvenIfItsPortReopens() {
        lose(2);
        setPorts(Result.REFUSED, 2);
        pass(A_MOMENT);
        assertThat(called()).isEmpty();

        setPorts(Result.ACCEPTED, 2);
        pass(A_WHILE);

        assertThat(keeper.catalog().services()).isEmpty();
        assertThat(keeper.waitNanos()).isEmpty();
    }

    @Test
    void timeoutsDoNotRemoveAnInstanceWhileTheNodeIsIsolated() {
        lose(2);
        setPorts(Result.NO_REPLY, 2);

        pass(Duration.ofHours(1));

        assertThat(called()).containsExactly("2");
    }

    @Test
    void aSilentInstanceGetsNoCallsBesideABetterOneAndIsRemovedAfter90Seconds() {
        lose(2, 3);
        setPorts(Result.NO_REPLY, 2);
        pass(A_MOMENT);
        assertThat(keeper.catalog().select("orders").candidates()).hasSize(1);
        pass(LEASE);

        setPorts(Result.ACCEPTED, 2);
        pass(A_WHILE);

        assertThat(called()).containsExactly("3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyInstanceStaysListedFor90SecondsOfSilence(boolean isCalled) {
        isCalling = isCalled;
        addPeer();
        setPorts(Result.NO_REPLY, 2);
        lose(2);

        pass(LEASE.minusSeconds(2));
        assertThat(called()).containsExactly("2");
        assertThat(keeper.catalog().select("orders").isLastResort()).isTrue();

        pass(Duration.ofSeconds(2));
        assertThat(keeper.catalog().services()).isEmpty();
        assertThat(keeper.waitNanos()).isEmpty();
    }

    @Test
    void aPortThatAnswersAfterALongSilenceDoesNotStartThe90SecondsAgain() {
        addPeer();
        lose(2);

        setPorts(Result.NO_REPLY, 2);
        pass(LEASE.minus(A_WHILE));
        setPorts(Result.ACCEPTED, 2);
        pass(A_MOMENT);
        assertThat(called()).containsExactly("2");

        pass(A_WHILE);
        assertThat(keeper.catalog().services()).isEmpty();
    }

    @Test
    void anAnswerAfterOneSilentCheckStartsThe90SecondsAgain() {
        addPeer();
        lose(2);

        for (int round = 0; round < 3; round++) {
            setPorts(Result.NO_REPLY, 2);
            pass(Duration.ofSeconds(1));
            setPorts(Result.ACCEPTED, 2);
            pass(LEASE);
            assertThat(called()).containsExactly("2");
        }
    }

    @Test
    void aSilentInstanceIsListedAsSoonAsItsSiblingStops() {
        set(3, MemberStatus.ALIVE);
        setPorts(Result.NO_REPLY, 2);
        lose(2);
        pass(A_WHILE);
        assertThat(called()).containsExactly("3");

        set(3, MemberStatus.LEFT);

        assertThat(called()).containsExactly("2");
    }

    @Test
    void aSilentInstanceIsListedIfAFilterRejectsItsSibling() {
        set(3, MemberStatus.ALIVE);
        setPorts(Result.NO_REPLY, 2);
        lose(2);

        assertThat(keeper.catalog().select("orders", it -> it.id().equals("2")).instances())
                .containsExactly(instance(2));
        assertThat(keeper.catalog().select("orders", it -> false).instances()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SUSPECT", "DEAD"})
    void aSilentInstanceLosesItsCallsAsSoonAsItRefuses(MemberStatus status) {
        addPeer();
        set(2, MemberStatus.ALIVE);
        set(2, status);
        setPorts(Result.NO_REPLY, 2);
        pass(A_WHILE);
        assertThat(called()).containsExactly("2");

        setPorts(Result.REFUSED, 2);
        pass(A_MOMENT);

        assertThat(called()).isEmpty();
    }

    @Test
    void aSilentInstanceIsRemovedAsSoonAsAnotherMemberTakesItsAddress() {
        setPorts(Result.NO_REPLY, 2);
        lose(2);

        members.put(3, member(3, MemberStatus.ALIVE, List.of(instance(2).withService("mail"))));
        update();

        assertThat(keeper.catalog().services()).containsExactly("mail");
    }

    @Test
    void anIsolatedNodeIgnoresFailedChecksIfAllPortsFailAtOnce() {
        lose(2, 3, 4);
        for (Result failure : List.of(Result.NO_REPLY, Result.REFUSED)) {
            setPorts(failure, 2, 3, 4);
            pass(A_WHILE);

            assertThat(called()).containsExactly("2", "3", "4");
        }
    }

    @Test
    void manyRefusedConnectionsAreNotIgnoredIfTheNodeHasAPeer() {
        members.put(9, member(9, MemberStatus.ALIVE, List.of()));
        lose(2, 3, 4);
        setPorts(Result.REFUSED, 2, 3, 4);

        pass(A_MOMENT);

        assertThat(called()).isEmpty();
    }

    @Test
    void aCheckThatFailsWithALocalErrorIsIgnored() {
        lose(2, 3);
        setPorts(Result.LOCAL_ERROR, 2);

        pass(A_WHILE);

        assertThat(called()).containsExactly("2", "3");
    }

    @Test
    void aCheckThatTimesOutDuringAProcessPauseIsIgnored() {
        set(2, MemberStatus.ALIVE);
        set(2, MemberStatus.DEAD);
        var check = keeper.advance(now).get(0);

        now += A_WHILE.toNanos();
        keeper.checked(check, Result.NO_REPLY, now);
        keeper.advance(now);

        assertThat(called()).containsExactly("2");
    }

    @Test
    void aSuspectThatRefusesGetsCallsAgainWhenItsNodeReplies() {
        set(2, MemberStatus.SUSPECT);
        setPorts(Result.REFUSED, 2);
        pass(A_WHILE);
        assertThat(called()).isEmpty();

        set(2, MemberStatus.ALIVE);

        assertThat(called()).containsExactly("2");
    }

    @Test
    void aSuspectInstanceIsCheckedOnlyAfterItsServiceIsLookedUp() {
        isCalling = false;
        set(2, MemberStatus.SUSPECT);
        pass(A_WHILE);
        Router.create().withoutRecordingLookups().select(keeper.catalog(), "orders");
        pass(A_WHILE);
        assertThat(checks).isZero();

        keeper.catalog().select("Orders");
        pass(STEP);
        assertThat(checks).isOne();
    }

    @Test
    void aLookupEnablesPortChecksForOneToTwoMinutes() {
        isCalling = false;
        set(2, MemberStatus.ALIVE);
        set(3, MemberStatus.ALIVE);
        called();
        pass(Duration.ofSeconds(55));
        set(2, MemberStatus.SUSPECT);
        pass(STEP);
        assertThat(checks).isOne();

        set(2, MemberStatus.ALIVE);
        pass(Duration.ofSeconds(70));
        set(3, MemberStatus.SUSPECT);
        pass(A_WHILE);
        assertThat(checks).isOne();
    }

    @Test
    void checksWhoseResultsAreLostStartAgain() {
        set(2, MemberStatus.ALIVE);
        set(2, MemberStatus.DEAD);
        assertThat(keeper.advance(now)).hasSize(1);

        keeper.checks().abandonRunning();
        setPorts(Result.REFUSED, 2);
        pass(A_MOMENT);

        assertThat(keeper.catalog().services()).isEmpty();
    }

    @Test
    void deadInstancesThatPassChecksGetCallsIfTheyOutnumberTheHealthyOnes() {
        set(9, MemberStatus.ALIVE);
        set(3, MemberStatus.ALIVE);
        lose(2);
        assertThat(called()).containsExactly("3", "9");

        lose(3);
        assertThat(called()).containsExactly("9", "2", "3");
    }

    @Test
    void replacedInstancesWhosePortsStayOpenDoNotCountTowardsThePanicThreshold() {
        set(9, MemberStatus.ALIVE);
        set(2, MemberStatus.ALIVE);
        for (int number = 2; number < 6; number++) {
            lose(number);
            set(number + 1, MemberStatus.ALIVE);
        }
        pass(A_WHILE);

        assertThat(keeper.catalog().all("orders"))
                .filteredOn(it -> !it.isRegistered())
                .hasSize(4);
        assertThat(called()).containsExactly("6", "9");
    }

    @Test
    void anInstanceKeepsItsCallsIfItsPortAnswersWhileTheGossipPortOfItsHostIsSilent() {
        set(9, MemberStatus.ALIVE);
        silence(2, TestNode.nodeId(2, 1).address().host());
        assertThat(called()).containsExactly("9", "2");

        setPorts(Result.STALLED, 2);
        pass(A_MOMENT);
        assertThat(called()).containsExactly("9");
    }

    /** A proxy on another machine also answers after the machine of the instance is lost. */
    @Test
    void anAnswerFromAnotherHostDoesNotShowThatOnlyGossipIsBlocked() {
        set(9, MemberStatus.ALIVE);
        silence(2, "10.9.0.2");

        assertThat(called()).containsExactly("9");
    }

    private void silence(int number, String hostOfInstance) {
        Member alive =
                member(number, MemberStatus.ALIVE, List.of(instance(number).withHost(hostOfInstance)));
        for (MemberStatus status : List.of(MemberStatus.SUSPECT, MemberStatus.DEAD)) {
            members.put(number, new Member(alive.id(), status, 1, alive.metadata(), status.isLive(), true));
            update();
            pass(A_MOMENT);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SUSPECT", "DEAD"})
    void anInstanceWhosePortHasBeenSilentGoesWhenANewOneIsUp(MemberStatus meanwhile) {
        addPeer();
        set(2, MemberStatus.ALIVE);
        setPorts(Result.NO_REPLY, 2);
        set(2, meanwhile);
        pass(A_WHILE);
        setPorts(Result.ACCEPTED, 2);
        setStatus(3, InstanceStatus.STARTING);
        pass(A_WHILE);
        assertThat(called()).containsExactly("2");

        setStatus(3, InstanceStatus.UP);
        set(2, MemberStatus.DEAD);
        set(3, MemberStatus.LEFT);

        assertThat(keeper.catalog().services()).isEmpty();
    }

    @Test
    void aNewInstanceDoesNotReplaceThoseThatWereSilentTogether() {
        addPeer();
        setPorts(Result.NO_REPLY, 2, 3, 4);
        lose(2, 3, 4);
        setPorts(Result.ACCEPTED, 2, 3, 4);
        pass(A_WHILE);

        set(9, MemberStatus.ALIVE);

        assertThat(keeper.catalog().all("orders")).hasSize(4);
    }

    @Test
    void aSiblingThatRecoversDoesNotReplaceASilentInstance() {
        setStatus(3, InstanceStatus.DOWN);
        setPorts(Result.NO_REPLY, 2);
        lose(2);

        setStatus(3, InstanceStatus.UP);
        pass(A_WHILE);

        assertThat(keeper.catalog().all("orders")).hasSize(2);
    }

    private void setStatus(int number, InstanceStatus status) {
        members.put(
                number,
                member(number, MemberStatus.ALIVE, List.of(instance(number).withStatus(status))));
        update();
    }

    @Test
    void frozenInstancesAreNotTreatedAsHealthyUntilTheyAnswerAgain() {
        set(9, MemberStatus.ALIVE);
        setPorts(Result.STALLED, 2, 3);
        lose(2, 3);
        pass(A_WHILE);
        assertThat(called()).containsExactly("9");

        setPorts(Result.ACCEPTED, 2, 3);
        pass(A_MOMENT);
        assertThat(called()).containsExactly("9", "2", "3");
    }

    @Test
    void anInstanceWhoseCheckOnceTimedOutIsNotTreatedAsHealthy() {
        set(9, MemberStatus.ALIVE);
        setPorts(Result.NO_REPLY, 2, 3, 4);
        lose(2, 3, 4);
        pass(A_WHILE);
        setPorts(Result.ACCEPTED, 2, 3, 4);
        pass(A_WHILE);

        assertThat(keeper.catalog().all("orders"))
                .filteredOn(it -> !it.isRegistered())
                .hasSize(3);
        assertThat(called()).containsExactly("9");
    }

    @Test
    void suspectAndLostInstancesThatAnswerShareTheCalls() {
        set(9, MemberStatus.ALIVE);
        lose(2, 3);
        set(9, MemberStatus.SUSPECT);

        assertThat(called()).containsExactly("9", "2", "3");
    }

    @Test
    void anInstanceThatForbidsChecksExpiresOnlyWhileTheNodeHasPeers() {
        for (MemberStatus status : List.of(MemberStatus.ALIVE, MemberStatus.DEAD)) {
            for (int number = 2; number <= 4; number++) {
                members.put(
                        number,
                        member(number, status, List.of(instance(number).withMetadata(Instance.PROBE, "false"))));
            }
            update();
        }
        pass(Duration.ofHours(1));
        addPeer();

        pass(UnconfirmedInstances.EXPIRY.minus(STEP));
        assertThat(called()).containsExactly("2", "3", "4");
        pass(STEP);
        assertThat(keeper.catalog().services()).isEmpty();
        assertThat(checks).isZero();
    }

    /** MariaDB blocks a host after 100 connections without a login. */
    @Test
    void thePortOfAnUnusedServiceIsCheckedWithExponentialBackoff() {
        isCalling = false;
        lose(2);

        pass(Duration.ofMinutes(2));
        assertThat(checks).isEqualTo(5);
        pass(Duration.ofDays(1));
        assertThat(checks).isEqualTo(15);
        assertThat(called()).containsExactly("2");
    }

    @Test
    void repeatedSuspicionDoesNotResetTheBackoff() {
        isCalling = false;

        for (int minute = 0; minute < 600; minute++) {
            set(2, MemberStatus.SUSPECT);
            called();
            pass(Duration.ofSeconds(20));
            set(2, MemberStatus.ALIVE);
            pass(Duration.ofSeconds(40));
        }

        assertThat(checks).isBetween(1, 15);
    }

    @Test
    void failedChecksDoNotResetTheBackoff() {
        isCalling = false;
        lose(2);
        int accepted = 0;

        for (int minute = 0; minute < 600; minute++) {
            setPorts(Result.NO_REPLY, 2);
            pass(Duration.ofSeconds(20));
            setPorts(Result.ACCEPTED, 2);
            int before = checks;
            pass(Duration.ofSeconds(40));
            accepted += checks - before;
        }

        assertThat(accepted).isBetween(1, 15);
    }

    @Test
    void instancesWithStaleCheckResultsAreNotTreatedAsHealthyUntilCheckedAgain() {
        isCalling = false;
        set(9, MemberStatus.ALIVE);
        lose(2, 3);
        assertThat(called()).containsExactly("9", "2", "3");

        pass(Duration.ofHours(1));
        assertThat(called()).containsExactly("9");

        isCalling = true;
        pass(STEP);
        assertThat(called()).containsExactly("9", "2", "3");
    }

    /** An agent may have crashed and left its programs running. */
    @Test
    void eachInstanceOfALostMemberGetsTwoChecksInTenSeconds() {
        isCalling = false;
        List<Instance> programs = IntStream.rangeClosed(101, 200)
                .mapToObj(UnconfirmedInstancesTest::instance)
                .toList();
        for (MemberStatus status : List.of(MemberStatus.ALIVE, MemberStatus.DEAD)) {
            members.put(2, member(2, status, programs));
            update();
        }

        pass(A_WHILE);

        assertThat(checks).isEqualTo(200);
        assertThat(called()).hasSize(100);
    }

    @Test
    void anInstanceIsRemovedWhenALiveMemberRegistersAnotherAtItsAddress() {
        lose(2, 3);
        List<Instance> mail =
                List.of(instance(2).withService("mail"), instance(3).withService("mail"));

        members.put(21, member(21, MemberStatus.ALIVE, mail));
        update();

        assertThat(keeper.catalog().services()).containsExactly("mail");
    }

    @Test
    void anUnconfirmedInstanceIsKeptIfOnlyASuspectMemberSharesItsAddress() {
        set(2, MemberStatus.ALIVE);
        members.put(3, member(3, MemberStatus.SUSPECT, List.of(instance(2).withService("mail"))));

        set(2, MemberStatus.DEAD);

        assertThat(called()).containsExactly("2");
    }

    @ParameterizedTest
    @CsvSource({"NO_REPLY, true", "NO_REPLY, false", "LOCAL_ERROR, true", "LOCAL_ERROR, false"})
    void instancesThatFailTogetherExpire(Result failure, boolean isCalled) {
        isCalling = isCalled;
        addPeer();
        setPorts(failure, 2, 3, 4, 5, 6, 7, 8);
        lose(2, 3, 4, 5, 6, 7, 8);

        pass(UnconfirmedInstances.EXPIRY.minus(A_WHILE));
        assertThat(called()).hasSize(7);

        pass(A_WHILE);
        assertThat(keeper.catalog().services()).isEmpty();
        assertThat(keeper.waitNanos()).isEmpty();
    }

    @Test
    void afterALongIsolationAnInstanceIsCheckedBeforeItExpires() {
        isCalling = false;
        setPorts(Result.NO_REPLY, 2, 3);
        lose(2, 3);
        pass(Duration.ofMinutes(70));

        setPorts(Result.ACCEPTED, 2, 3);
        addPeer();
        pass(UnconfirmedInstances.EXPIRY.multipliedBy(2));

        assertThat(called()).containsExactly("2", "3");
    }

    @Test
    void aSuccessfulCheckResetsTheExpiryTime() {
        addPeer();
        lose(2, 3, 4);
        for (int round = 0; round < 3; round++) {
            setPorts(Result.LOCAL_ERROR, 2, 3, 4);
            pass(UnconfirmedInstances.EXPIRY.minus(A_WHILE));
            setPorts(Result.ACCEPTED, 2);
            pass(A_MOMENT);
        }

        assertThat(called()).containsExactly("2");
    }

    @Test
    void anInstanceThatCannotBeCheckedStaysWhileCallsToItSucceed() {
        addPeer();
        setPorts(Result.LOCAL_ERROR, 2, 3);
        lose(2, 3);

        for (int minute = 0; minute < 30; minute++) {
            calls.start(Target.of(instance(2)), Call.Listener.NONE, now).end(Outcome.SUCCESS, now);
            pass(Duration.ofMinutes(1));
        }
        assertThat(called()).containsExactly("2");

        pass(UnconfirmedInstances.EXPIRY);
        assertThat(called()).isEmpty();
    }

    @Test
    void anInstanceStaysOutOfServiceUntilItsPortIsClosed() {
        addPeer();
        List<Instance> own = List.of(instance(2).withStatus(InstanceStatus.OUT_OF_SERVICE));
        for (MemberStatus status : List.of(MemberStatus.ALIVE, MemberStatus.DEAD)) {
            members.put(2, member(2, status, own));
            update();
        }

        pass(Duration.ofHours(1));
        assertThat(keeper.catalog().all("orders"))
                .extracting(CatalogEntry::state)
                .containsExactly(InstanceState.OUT_OF_SERVICE);
        assertThat(called()).isEmpty();

        setPorts(Result.REFUSED, 2);
        pass(A_MOMENT);
        assertThat(keeper.catalog().services()).isEmpty();
    }

    private void lose(int... numbers) {
        for (int number : numbers) {
            set(number, MemberStatus.ALIVE);
        }
        for (int number : numbers) {
            set(number, MemberStatus.DEAD);
        }
        pass(A_MOMENT);
    }

    private void set(int number, MemberStatus status) {
        members.put(number, member(number, status, List.of(instance(number))));
        update();
    }

    private void update() {
        keeper.update(List.copyOf(members.values()), now);
    }

    private void setPorts(Result result, int... numbers) {
        for (int number : numbers) {
            ports.put(String.valueOf(number), result);
        }
    }

    private void pass(Duration time) {
        Duration step = time.toSeconds() >= 20 && time.toMillisPart() == 0 ? Duration.ofSeconds(1) : STEP;
        for (long left = time.dividedBy(step); left > 0; left--) {
            now += step.toNanos();
            keeper.lookups().advance(now);
            if (isCalling) {
                calls.markCalled(now);
            }
            List<PortCheckScheduler.Check> due;
            while (!(due = keeper.advance(now)).isEmpty()) {
                for (PortCheckScheduler.Check it : due) {
                    var check = it;
                    checks++;
                    keeper.checked(check, ports.getOrDefault(check.instance().id(), Result.ACCEPTED), now);
                }
            }
        }
    }

    private void addPeer() {
        members.put(99, member(99, MemberStatus.ALIVE, List.of()));
        update();
    }

    private List<String> called() {
        return Router.create().select(keeper.catalog(), "orders").instances().stream()
                .map(Instance::id)
                .toList();
    }

    private static Instance instance(int number) {
        return Instance.of("orders", String.valueOf(number), "10.9.0." + number, 8080);
    }

    private static Member member(int number, MemberStatus status, List<Instance> instances) {
        return new Member(
                TestNode.nodeId(number, 1), status, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), instances)));
    }
}
