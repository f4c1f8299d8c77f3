package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The suspicion mechanism of the SWIM paper, section 4.2, one test for each sentence. */
class SwimSuspicionPaperTest {
    private static final NodeId A = nodeId(2, 1);
    private static final NodeId B = nodeId(3, 1);

    @Test
    @DisplayName("SWIM 4.2: a member that fails a probe becomes suspect, not dead")
    void aFailedProbeMakesASuspect() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_900);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("SWIM 4.2: a suspicion is gossiped and names its reporter")
    void aSuspicionNamesItsReporter() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_900);
        assertThat(node.sentRumors(Rumor.Suspect.class))
                .isNotEmpty()
                .allMatch(rumor -> rumor.about().equals(A) && rumor.reporter().equals(SELF));
    }

    @Test
    @DisplayName("SWIM 4.2: a suspect stays in the member list and is still probed")
    void aSuspectIsStillProbed() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        assertThat(node.runWithReplies(2_000))
                .anyMatch(s -> s.message() instanceof Message.Ping && s.to().equals(A.address()));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("SWIM 4.2: (deviates: a suspect that answers pings is not declared dead, but only"
            + " its own higher incarnation makes it ALIVE)")
    void anAnsweredPingAloneDoesNotRefute() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.runWithReplies(20_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(A, new Rumor.Alive(A, 2));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    @DisplayName("SWIM 4.2: a suspected node refutes with a higher incarnation")
    void aSuspectedNodeRaisesItsIncarnation() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Rumor.Suspect(SELF, 1, A, NO_REPLY));
        node.run(20);
        assertThat(node.sentRumors(Rumor.Alive.class)).contains(new Rumor.Alive(SELF, 2));
        assertThat(node.members().get(0).incarnation()).isEqualTo(2);
    }

    @Test
    @DisplayName("SWIM 4.2: only a suspicion of its current incarnation makes a node raise it")
    void aSuspicionOfAnEarlierIncarnationRaisesNothing() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Rumor.Suspect(SELF, 1, A, NO_REPLY));
        node.receive(B, new Rumor.Suspect(SELF, 1, B, NO_REPLY));
        assertThat(node.members().get(0).incarnation()).isEqualTo(2);
    }

    @Test
    @DisplayName("SWIM 4.2: only the member itself raises its incarnation")
    void onlyTheMemberRaisesItsIncarnation() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.run(30_000);
        assertThat(node.sentRumors(Rumor.StatusRumor.class))
                .filteredOn(rumor -> rumor.about().equals(A))
                .isNotEmpty()
                .allMatch(rumor -> rumor.incarnation() == 1);
    }

    @Test
    @DisplayName("SWIM 4.2: a suspect that does not refute in time is declared dead, and this is" + " gossiped")
    void aSuspectThatDoesNotRefuteIsDeclaredDead() {
        TestNode node = TestNode.withMembers(A, B);
        node.run(30_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
        assertThat(node.member(B).status()).isEqualTo(MemberStatus.DEAD);
        assertThat(node.sentRumors(Rumor.Dead.class))
                .isNotEmpty()
                .allMatch(rumor -> rumor.reporter().equals(SELF));
    }

    @ParameterizedTest(name = "{0} {1} over {2} {3}: {4}")
    @DisplayName("SWIM 4.2: which status rumor overrides which")
    @CsvSource({
        "ALIVE, 2, ALIVE, 1, true",
        "ALIVE, 1, ALIVE, 1, false",
        "ALIVE, 2, SUSPECT, 1, true",
        "ALIVE, 1, SUSPECT, 1, false",
        "SUSPECT, 1, ALIVE, 1, true",
        "SUSPECT, 2, ALIVE, 1, true",
        "SUSPECT, 1, ALIVE, 2, false",
        "SUSPECT, 2, SUSPECT, 1, true",
        "SUSPECT, 1, SUSPECT, 2, false",
        "DEAD, 1, SUSPECT, 1, true",
        "DEAD, 2, SUSPECT, 1, true",
        "DEAD, 1, ALIVE, 1, true",
    })
    void aHigherStatusRumorOverridesALowerOne(
            MemberStatus received, long incarnation, MemberStatus known, long knownIncarnation, boolean overrides) {
        assertThat(isHigher(incarnation, received, knownIncarnation, known)).isEqualTo(overrides);
    }

    @ParameterizedTest(name = "DEAD {0} over {1} {2}: {3}")
    @DisplayName("SWIM 4.2: (deviates: DEAD does not override a higher incarnation)")
    @CsvSource({"1, ALIVE, 2, false", "1, SUSPECT, 2, false", "2, ALIVE, 1, true"})
    void deadDoesNotOverrideAHigherIncarnation(
            long incarnation, MemberStatus known, long knownIncarnation, boolean overrides) {
        assertThat(isHigher(incarnation, MemberStatus.DEAD, knownIncarnation, known))
                .isEqualTo(overrides);
    }

    @Test
    @DisplayName("SWIM 4.2: only a higher incarnation refutes a suspicion")
    void aHigherIncarnationRefutesASuspicion() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.receive(B, new Rumor.Alive(A, 1));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, new Rumor.Alive(A, 2));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    @DisplayName("SWIM 4.2: (deviates: a higher incarnation refutes DEAD too)")
    void aHigherIncarnationRefutesDead() {
        TestNode node = TestNode.withMembers(A, B);
        node.declareDead(A, B);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
        node.receive(B, new Rumor.Alive(A, 2));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    @DisplayName("SWIM 4.2: (deviates: a DEAD rumor counts as a suspicion if the receiver had none)")
    void aReportedDeathStartsASuspicion() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Dead(A, 1, B, 0, NO_REPLY, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("SWIM 4.2: (deviates: a node never declares a member dead that answers its probes)")
    void aMemberThatAnswersProbesIsNotDeclaredDead() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.runWithReplies(60_000);
        assertThat(node.member(A).status()).isNotEqualTo(MemberStatus.DEAD);
    }

    @Test
    @DisplayName("SWIM 4.2: (deviates: LEFT is a status of its own, above DEAD)")
    void leftOverridesDead() {
        TestNode node = TestNode.withMembers(A, B);
        node.declareDead(A, B);
        node.receive(B, new Rumor.Left(A, 1, 0));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.LEFT);
    }

    private static boolean isHigher(long incarnation, MemberStatus status, long knownIncarnation, MemberStatus known) {
        Rumor.StatusRumor rumor = switch (status) {
            case ALIVE -> new Rumor.Alive(A, incarnation);
            case SUSPECT -> new Rumor.Suspect(A, incarnation, B, NO_REPLY);
            case DEAD -> new Rumor.Dead(A, incarnation, B, 0, NO_REPLY, null);
            case LEFT -> new Rumor.Left(A, incarnation, 0);
        };
        return rumor.compareTo(A.generation(), knownIncarnation, known) > 0;
    }
}
