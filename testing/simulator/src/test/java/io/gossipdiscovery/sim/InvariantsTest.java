package io.gossipdiscovery.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.sim.runtime.SimFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reports changes that a correct node never reports, and checks that they are noticed. */
class InvariantsTest {
    private final SimWorld world = new SimWorld(SimCluster.of(2).seed(77).scenario("invariants"));
    private final SimNode node = world.node(0);
    private final SimNode other = world.node(1);
    private NodeId id;
    private NodeMetadata metadata;

    @BeforeEach
    void startBoth() {
        node.start(5, List.of());
        other.start(5, List.of(Instance.of("orders", "orders-1", "10.0.0.2", 80)));
        id = other.id();
        metadata = other.members().get(0).metadata().orElseThrow();
    }

    @Test
    void correctChangesAreAccepted() {
        Member withoutMetadata = new Member(id, MemberStatus.ALIVE, 1, Optional.empty());
        report(null, withoutMetadata);
        report(withoutMetadata, member(MemberStatus.SUSPECT, 1));
        report(member(MemberStatus.SUSPECT, 1), member(MemberStatus.DEAD, 1));
        report(member(MemberStatus.DEAD, 1), null);
        assertThat(node.status(1)).isEmpty();
    }

    @Test
    void aStatusMustNotGoBack() {
        report(null, member(MemberStatus.DEAD, 1));
        assertViolation("goes back from", member(MemberStatus.DEAD, 1), member(MemberStatus.ALIVE, 1));
    }

    @Test
    void noChangeMustBeMissing() {
        assertViolation("but now reports that it was ALIVE", member(MemberStatus.ALIVE, 1), null);
    }

    @Test
    void incarnationsGenerationsAndNodesMustExist() {
        assertViolation("an incarnation that does not exist", null, member(MemberStatus.ALIVE, 2));
        NodeId later = new NodeId(id.address(), 6);
        assertViolation("never ran", null, new Member(later, MemberStatus.ALIVE, 1, Optional.empty()));
        NodeId unknown = new NodeId(Address.of("10.0.0.9", 7946), 5);
        assertViolation("does not exist", null, new Member(unknown, MemberStatus.ALIVE, 1, Optional.empty()));
    }

    @Test
    void metadataMustNotBeChangedByOthers() {
        NodeMetadata changed = new NodeMetadata(metadata.version(), metadata.labels(), List.of());
        assertViolation(
                "that the member never sent", null, new Member(id, MemberStatus.ALIVE, 1, Optional.of(changed)));
    }

    @Test
    void metadataMustNotGoBack() {
        NodeMetadata first = NodeMetadata.first(Map.of());
        report(null, member(MemberStatus.ALIVE, 1));
        assertViolation(
                "goes back to older metadata",
                member(MemberStatus.ALIVE, 1),
                new Member(id, MemberStatus.ALIVE, 1, Optional.of(first)));
    }

    @Test
    void onlyTheMemberItselfCanLeave() {
        assertViolation("which stays", null, member(MemberStatus.LEFT, 1));
    }

    @Test
    void aNodeMustNotSeeItselfAsDead() {
        Member self = node.members().get(0);
        Member dead = new Member(self.id(), MemberStatus.DEAD, 1, self.metadata());
        assertViolation("sees itself as DEAD", self, dead);
    }

    @Test
    void packetsAndLocalHealthHaveLimits() {
        int tooLarge = node.config().get(Setting.PACKET_BYTES) + 1;
        assertThatThrownBy(() -> world.invariants().checkPacket(node, TransportKind.UDP, tooLarge))
                .hasMessageContaining(tooLarge + " bytes");
        assertThatThrownBy(() -> world.invariants().checkLocalHealth(node, 8))
                .hasMessageContaining("local health of 8");
    }

    @Test
    void listedMembersMustHaveBeenReported() {
        report(null, member(MemberStatus.ALIVE, 1));
        assertThatThrownBy(() -> world.invariants().checkMembers(node))
                .hasMessageContaining("lists 1 members, but reported 2");
    }

    @Test
    void aFailureSaysHowToRepeatIt() {
        assertThatThrownBy(() -> report(null, member(MemberStatus.LEFT, 1)))
                .isInstanceOf(SimFailure.class)
                .hasMessageContaining("scenario  invariants")
                .hasMessageContaining("-Dsim.seed=77")
                .hasMessageContaining("event 0")
                .hasMessageContaining("1 LEFT i1 g5");
    }

    private void assertViolation(String message, Member before, Member after) {
        assertThatThrownBy(() -> report(before, after)).hasMessageContaining(message);
    }

    private void report(Member before, Member after) {
        world.memberChanged(node, before, after);
    }

    private Member member(MemberStatus status, long incarnation) {
        return new Member(id, status, incarnation, Optional.of(metadata));
    }
}
