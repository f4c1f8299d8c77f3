package io.gossipdiscovery.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.diagnostics.JoinStatus.State;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinTrackerTest {

    private static final String SELF = "10.0.0.1:7946";
    private static final String PEER = "10.0.0.2:7946";

    private List<Member> members = List.of(member(SELF, MemberStatus.ALIVE));
    private List<SeedLookup> seeds = List.of(seed(SELF), seed(PEER));
    private final JoinTracker tracker = new JoinTracker(() -> members, () -> seeds, true);

    @Test
    void aNodeHasJoinedOnlyAfterReceivingTheMemberListOfAPeer() {
        assertThat(tracker.update(true, false)).isFalse();
        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.JOINING, true));

        meetPeer(MemberStatus.ALIVE);
        assertThat(tracker.update(false, false)).isFalse();
        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.SEARCHING, false));

        assertThat(tracker.update(false, true)).isTrue();
        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.JOINED, false));
    }

    @Test
    void aNodeThatIsItsOnlySeedIsAloneUntilAPeerArrives() {
        seeds = List.of(seed(SELF));
        tracker.update(false, false);
        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.ALONE, false));

        meetPeer(MemberStatus.ALIVE);

        assertThat(tracker.status().hasView()).isFalse();
    }

    @Test
    void aNodeOnTheOnlySeedMachineMayHaveAPeerAtAnotherPort() {
        seeds = Seeds.lookUpEach(NodeConfig.lan().seeds("10.0.0.1"));

        tracker.update(false, false);

        assertThat(tracker.status().hasView()).isFalse();
    }

    @Test
    void aNodeKeepsSearchingWhileItsSeedDoesNotResolve() {
        seeds = List.of(new SeedLookup("seeds:7946", List.of(), "unknown host", false));

        tracker.update(false, false);

        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.SEARCHING, true));
    }

    @Test
    void aNodeThatHasFoundOnlyItselfKeepsSearchingWhileALookupIsPending() {
        seeds = List.of(
                seed(SELF), Seeds.parse(List.of("slow.example")).answers().get(0));

        tracker.update(false, false);

        assertThat(tracker.status().hasView()).isFalse();
    }

    @Test
    void aDeadSeedIsMissingButDoesNotUndoTheJoin() {
        tracker.update(false, true);

        meetPeer(MemberStatus.DEAD);

        assertThat(tracker.status()).isEqualTo(new JoinStatus(State.JOINED, true));
    }

    @Test
    void noSeedIsMissingOnLoopback() {
        members = List.of(member("127.0.0.1:7946", MemberStatus.ALIVE));
        seeds = List.of(seed("127.0.0.1:7947"));

        assertThat(tracker.status().lacksSeed()).isFalse();
    }

    @Test
    void aRestartOfTheProtocolDoesNotMakeCallersWaitAgain() {
        tracker.update(false, true);

        tracker.update(true, false);
        tracker.update(true, false);

        assertThat(tracker.status().state()).isEqualTo(State.SEARCHING);
    }

    private void meetPeer(MemberStatus status) {
        members = List.of(members.get(0), member(PEER, status));
    }

    private static SeedLookup seed(String address) {
        return new SeedLookup(address, List.of(Address.parse(address)), "", false);
    }

    private static Member member(String address, MemberStatus status) {
        NodeId id = NodeId.of(Address.parse(address), Instant.EPOCH, 1);
        return new Member(id, status, 1, Optional.empty());
    }
}
