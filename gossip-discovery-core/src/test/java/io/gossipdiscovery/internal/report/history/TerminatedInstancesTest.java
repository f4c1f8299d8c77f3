package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.member;
import static io.gossipdiscovery.internal.report.history.TestMembers.node;
import static io.gossipdiscovery.internal.report.history.TestMembers.unknown;
import static io.gossipdiscovery.model.MemberStatus.ALIVE;
import static io.gossipdiscovery.model.MemberStatus.DEAD;
import static io.gossipdiscovery.model.MemberStatus.LEFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.history.TerminatedInstance.Cause;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminatedInstancesTest {
    private static final NodeId SELF = node(1, 100);
    private static final NodeId VETS = node(2, 200);
    private static final NodeId SUCCESSOR = node(2, 300);
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private Instant now = START;
    private final History history = new History(SELF, () -> now, () -> 0, event -> {});
    private final Map<Address, Member> members = new HashMap<>();

    @Test
    void aDeathIsRememberedForAnHourAlthoughTheAddressIsUsedAgain() {
        Member vets = member(VETS, "vets-1", ALIVE);
        change(vets);
        now = START.plusSeconds(10);
        FailureEvidence refused = FailureEvidence.CONNECTION_REFUSED;
        history.memberDeclaredDead(new Rumor.Dead(VETS, 1, SELF, 2, refused, null), false);
        change(member(VETS, "vets-1", DEAD));
        change(unknown(SUCCESSOR, ALIVE));
        change(member(SUCCESSOR, "cart-1", ALIVE));

        Instant died = START.plusSeconds(8);
        now = died.plusSeconds(3600);
        assertThat(history.terminatedInstances())
                .containsExactly(new TerminatedInstance(VETS, vets.instances().get(0), Cause.DIED, died, refused));
        now = now.plusSeconds(1);
        assertThat(ended()).isEmpty();
    }

    @Test
    void anOrderlyStopIsOneEndAndOutlivesTheMember() {
        change(member(VETS, "vets-1", ALIVE));
        change(withoutInstances(VETS, ALIVE));
        assertThat(ended()).containsExactly("vets-1 DEREGISTERED");
        change(withoutInstances(VETS, LEFT));
        history.memberChanged(members.remove(VETS.address()), null);
        assertThat(ended()).containsExactly("vets-1 LEFT");
    }

    @Test
    void theLaterEndOfItsNodeDoesNotChangeHowAnInstanceEnded() {
        change(member(VETS, "vets-1", ALIVE));
        change(withoutInstances(VETS, ALIVE));
        now = START.plusSeconds(600);
        change(withoutInstances(VETS, LEFT));
        assertThat(ended()).containsExactly("vets-1 DEREGISTERED");
    }

    @Test
    void aProcessThatIsReplacedBeforeItsEndIsNoticedHasEnded() {
        change(member(VETS, "vets-1", ALIVE));
        change(unknown(SUCCESSOR, ALIVE));
        change(member(SUCCESSOR, "vets-2", ALIVE));
        assertThat(ended()).containsExactly("vets-1 REPLACED");
    }

    @Test
    void anInstanceThatRunsAgainHasNotEnded() {
        change(member(VETS, "vets-1", ALIVE));
        change(member(VETS, "vets-1", DEAD));
        change(member(VETS, "vets-1", ALIVE));
        assertThat(ended()).isEmpty();

        change(member(node(3, 300), "vets-1", ALIVE));
        change(member(VETS, "vets-1", DEAD));
        assertThat(ended()).isEmpty();

        change(member(node(3, 300), "vets-1", LEFT));
        assertThat(ended()).containsExactly("vets-1 LEFT");
    }

    @ParameterizedTest
    @CsvSource({"vets-1, LEFT", "vets-2, LEFT", "vets-1, DEAD", "vets-2, DEAD"})
    void aReplacementThatStopsBeforeItIsUpLeavesTheCrash(String id, MemberStatus end) {
        change(member(VETS, "vets-1", ALIVE));
        change(member(VETS, "vets-1", DEAD));

        change(successor(id, InstanceStatus.STARTING, ALIVE));
        change(successor(id, InstanceStatus.DRAINING, ALIVE));
        if (end == LEFT) {
            change(withoutInstances(SUCCESSOR, ALIVE));
            change(withoutInstances(SUCCESSOR, LEFT));
        } else {
            change(successor(id, InstanceStatus.DRAINING, DEAD));
        }

        assertThat(ended()).containsExactly("vets-1 DIED");
        assertThat(history.terminatedInstances().get(0).node()).isEqualTo(VETS);
    }

    @Test
    void theStopOfAReplacementThatWasUpIsRecorded() {
        change(member(VETS, "vets-1", ALIVE));
        change(member(VETS, "vets-1", DEAD));
        change(successor("vets-1", InstanceStatus.STARTING, ALIVE));
        change(successor("vets-1", InstanceStatus.UP, ALIVE));
        change(successor("vets-1", InstanceStatus.DRAINING, ALIVE));
        change(successor("vets-1", InstanceStatus.DRAINING, LEFT));
        assertThat(ended()).containsExactly("vets-1 LEFT");
    }

    @Test
    void aFailedStartIsRecordedIfNothingHasCrashed() {
        change(successor("vets-1", InstanceStatus.STARTING, ALIVE));
        change(successor("vets-1", InstanceStatus.STARTING, DEAD));
        change(successor("vets-1", InstanceStatus.STARTING, ALIVE));
        change(successor("vets-1", InstanceStatus.STARTING, LEFT));
        assertThat(ended()).containsExactly("vets-1 LEFT");
    }

    @Test
    void afterALongPauseOnlyTheMembersThatAreNotFoundAgainHaveEnded() {
        NodeId cart = node(3, 200);
        change(member(VETS, "vets-1", ALIVE));
        change(member(cart, "cart-1", ALIVE));
        history.rejoinChanged(true);
        members.values().forEach(member -> history.memberChanged(member, null));
        members.clear();
        change(unknown(cart, ALIVE));
        assertThat(ended()).isEmpty();
        history.rejoinChanged(false);
        assertThat(ended()).containsExactly("vets-1 UNKNOWN");
    }

    @Test
    void aLargeRolloutDoesNotRemoveTheLastTraceOfAnotherService() {
        change(member(VETS, "vets-1", ALIVE));
        change(member(VETS, "vets-1", LEFT));
        for (int i = 0; i < 600; i++) {
            change(member(node(3, 200 + i), "cart-" + i, ALIVE));
            change(member(node(3, 200 + i), "cart-" + i, LEFT));
        }
        assertThat(ended())
                .hasSize(TerminatedInstances.MAX_INSTANCES)
                .startsWith("vets-1 LEFT", "cart-201 LEFT")
                .endsWith("cart-599 LEFT");
    }

    @Test
    void theNumberOfServicesIsLimitedToo() {
        for (int i = 0; i < 600; i++) {
            change(member(VETS, "job" + i + "-1", ALIVE));
        }
        assertThat(ended()).hasSize(TerminatedInstances.MAX_INSTANCES).endsWith("job598-1 DEREGISTERED");
    }

    private static Member successor(String id, InstanceStatus registered, MemberStatus status) {
        return member(SUCCESSOR, id, status, "", registered);
    }

    private static Member withoutInstances(NodeId id, MemberStatus status) {
        return unknown(id, status).withMetadata(NodeMetadata.first(Map.of()));
    }

    private void change(Member after) {
        history.memberChanged(members.put(after.id().address(), after), after);
    }

    private List<String> ended() {
        return history.terminatedInstances().stream()
                .map(it -> it.instance().id() + " " + it.cause())
                .toList();
    }
}
