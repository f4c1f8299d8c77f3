package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.routing.Router;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a node does with the instances of members that it has lost. Member 1 is the node itself. */
class CatalogKeeperTest {
    private static final Duration A_MOMENT = Duration.ofMillis(1100);
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final CatalogKeeper keeper = new CatalogKeeper();
    private final Map<Integer, Member> members = new TreeMap<>();
    private final Map<String, Result> ports = new HashMap<>();
    private long now = Long.MAX_VALUE - 5;
    private int checks;

    CatalogKeeperTest() {
        members.put(1, member(1, MemberStatus.ALIVE, List.of()));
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
    void aRefusalEndsAnInstanceAlthoughAnotherProgramOpensThePortAtOnce() {
        lose(2);
        setPorts(Result.REFUSED, 2);
        pass(A_MOMENT);
        assertThat(called()).isEmpty();

        setPorts(Result.ACCEPTED, 2);
        pass(A_WHILE);

        assertThat(keeper.catalog().services()).isEmpty();
        assertThat(keeper.isIdle()).isTrue();
    }

    @Test
    void silenceOnlySuspendsAnInstanceWhileTheNodeReachesNobody() {
        lose(2);
        setPorts(Result.NO_REPLY, 2);
        pass(A_WHILE);
        assertThat(called()).isEmpty();

        setPorts(Result.ACCEPTED, 2);
        pass(A_MOMENT);

        assertThat(called()).containsExactly("2");
    }

    @Test
    void silenceEndsAnInstanceIfTheNodeReachesOthers() {
        lose(2, 3);
        setPorts(Result.NO_REPLY, 2);
        pass(A_WHILE);

        setPorts(Result.ACCEPTED, 2);
        pass(A_WHILE);

        assertThat(called()).containsExactly("3");
    }

    @Test
    void aNodeThatLosesAllPortsAtOnceSuspectsItself() {
        lose(2, 3, 4);
        for (Result failure : List.of(Result.NO_REPLY, Result.REFUSED)) {
            setPorts(failure, 2, 3, 4);
            pass(A_WHILE);

            assertThat(called()).containsExactly("2", "3", "4");
        }
    }

    @Test
    void manyRefusalsCountIfTheNodeHasAPeer() {
        members.put(9, member(9, MemberStatus.ALIVE, List.of()));
        lose(2, 3, 4);
        setPorts(Result.REFUSED, 2, 3, 4);

        pass(A_MOMENT);

        assertThat(called()).isEmpty();
    }

    @Test
    void anErrorOfThisMachineIsNoEvidence() {
        lose(2, 3);
        setPorts(Result.LOCAL_ERROR, 2);

        pass(A_WHILE);

        assertThat(called()).containsExactly("2", "3");
    }

    @Test
    void aCheckThatTimesOutDuringAPauseIsNoEvidence() {
        set(2, MemberStatus.ALIVE);
        set(2, MemberStatus.DEAD);
        PortChecks.Check check = keeper.advance(now).get(0);

        keeper.checked(check, Result.NO_REPLY, now + A_WHILE.toNanos());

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
    void deadInstancesThatAnswerRelieveAHealthyMinority() {
        set(9, MemberStatus.ALIVE);
        set(3, MemberStatus.ALIVE);
        lose(2);
        assertThat(called()).containsExactly("3", "9");

        lose(3);
        assertThat(called()).containsExactly("9", "2", "3");
    }

    @Test
    void replacedInstancesBehindAProxyDoNotAddUpToAMajority() {
        set(9, MemberStatus.ALIVE);
        set(2, MemberStatus.ALIVE);
        for (int number = 2; number < 6; number++) {
            lose(number);
            set(number + 1, MemberStatus.ALIVE);
        }
        pass(A_WHILE);

        assertThat(keeper.catalog().dead("orders")).hasSize(4);
        assertThat(called()).containsExactly("6", "9");
    }

    @Test
    void frozenInstancesRelieveNobodyUntilTheyAnswerAgain() {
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
    void aPortThatWasSilentRelievesNobodyBecauseAnotherProgramMayHaveIt() {
        set(9, MemberStatus.ALIVE);
        setPorts(Result.NO_REPLY, 2, 3, 4);
        lose(2, 3, 4);
        pass(A_WHILE);
        setPorts(Result.ACCEPTED, 2, 3, 4);
        pass(A_WHILE);

        assertThat(keeper.catalog().dead("orders")).hasSize(3);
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
    void anInstanceMayForbidChecks() {
        List<Instance> shy = List.of(instance(2).withMetadata(Map.of(Instance.PROBE, "false")));
        for (MemberStatus status : List.of(MemberStatus.ALIVE, MemberStatus.DEAD)) {
            members.put(2, member(2, status, shy));
            update();
        }

        pass(A_WHILE);

        assertThat(checks).isZero();
        assertThat(called()).containsExactly("2");
    }

    @Test
    void theImportsOfALostLinkNodeShareTheCallsWhileTheirFirstChecksRun() {
        List<HeldInstance> imports =
                Sites.imports("us", 2).stream()
                        .map(it -> new HeldInstance(it, Holding.ELSEWHERE, 1, false))
                        .toList();
        List<SiteLink> links = List.of(Sites.link("us", SiteLink.State.LINKED));
        NodeMetadata metadata = new NodeMetadata(1, new TreeMap<>(), List.of(), imports, links);
        for (MemberStatus status : List.of(MemberStatus.ALIVE, MemberStatus.DEAD)) {
            members.put(2, new Member(TestNode.nodeId(2, 1), status, 1, Optional.of(metadata)));
            update();
        }

        now += A_WHILE.toNanos(); // no other link node has taken them over

        keeper.checked(keeper.advance(now).get(0), Result.ACCEPTED, now);
        keeper.advance(now + CatalogKeeper.TICK.toNanos());

        assertThat(keeper.catalog().portChecks()).hasSize(1);
        assertThat(Router.create().route(keeper.catalog(), "orders--us").instances()).hasSize(2);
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
        for (long left = time.dividedBy(CatalogKeeper.TICK); left > 0; left--) {
            now += CatalogKeeper.TICK.toNanos();
            for (PortChecks.Check check : keeper.advance(now)) {
                checks++;
                keeper.checked(
                        check,
                        ports.getOrDefault(check.entry().instance().id(), Result.ACCEPTED),
                        now);
            }
        }
    }

    private List<String> called() {
        return Router.create().route(keeper.catalog(), "orders").instances().stream()
                .map(Instance::id)
                .toList();
    }

    private static Instance instance(int number) {
        return Instance.of("orders", String.valueOf(number), "10.9.0." + number, 8080);
    }

    private static Member member(int number, MemberStatus status, List<Instance> instances) {
        return new Member(
                TestNode.nodeId(number, 1),
                status,
                1,
                Optional.of(new NodeMetadata(1, new TreeMap<>(), instances)));
    }
}
