package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.model.Holding.BESIDE;
import static io.gossipdiscovery.model.Holding.ELSEWHERE;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.routing.Candidate;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

class HeldCatalogTest {
    private static final NodeId A = TestNode.nodeId(1, 1);
    private static final NodeId B = TestNode.nodeId(2, 1);
    private static final Instance DB = Instance.of("db", "db-1", "10.9.0.1", 5432);
    private static final Instance DOWN = DB.withStatus(InstanceStatus.DOWN);

    private final Map<Object, Member> members = new LinkedHashMap<>();
    private final HeldInstanceClaims claims = new HeldInstanceClaims(RecordCodec::size);
    private final CatalogKeeper keeper = new CatalogKeeper();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    @Test
    void twoCopiesAreListedOnceAndTheHigherClaimWins() {
        set(holder(A, copy(DB, 1)));
        set(holder(B, copy(DB, 1)));
        assertThat(catalog.all("DB")).extracting(CatalogEntry::node).containsExactly(A);

        set(holder(B, copy(DOWN, 2)));
        assertThat(listed()).containsExactly(DOWN);

        set(holder(A, withdrawal(3)));
        assertThat(catalog.services()).isEmpty();
    }

    @Test
    void theCatalogDoesNotDependOnTheOrderInWhichHoldersChange() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<Member> last = new ArrayList<>();
            List<Member> earlier = new ArrayList<>();
            for (int node = 1; node <= 4; node++) {
                earlier.add(randomHolder(TestNode.nodeId(node, 1), random));
                last.add(randomHolder(TestNode.nodeId(node, 1), random));
            }
            List<CatalogEntry> expected = new CatalogKeeper().update(last, 0).all("db");
            Collections.shuffle(earlier, random);
            Collections.shuffle(last, random);
            earlier.forEach(this::set);
            last.forEach(this::set);
            assertThat(catalog.all("db")).as("round %d", round).isEqualTo(expected);
        }
    }

    private static Member randomHolder(NodeId id, Random random) {
        Holding holding = random.nextBoolean() ? BESIDE : ELSEWHERE;
        var held =
                new HeldInstance(
                        random.nextBoolean() ? DB : DOWN,
                        holding,
                        1 + random.nextInt(2),
                        random.nextInt(4) == 0);
        Member member = random.nextInt(4) == 0 ? holder(id) : holder(id, held);
        return with(member, random.nextBoolean() ? MemberStatus.ALIVE : MemberStatus.SUSPECT);
    }

    @Test
    void aMembersOwnInstanceHidesAHeldOneWithItsIdOrAddress() {
        set(holder(A, copy(DB.withHost("evil"), 9), copy(DB.withId("twin"), 9)));
        set(holder(B).withMetadata(new NodeMetadata(1, new TreeMap<>(), List.of(DB))));

        assertThat(catalog.all("db"))
                .singleElement()
                .matches(it -> it.node().equals(B) && !it.isHeld());
    }

    @Test
    void onlyAnInstanceBesideASuspectNodeIsAvoided() {
        Instance remote = DB.withId("db-2").withHost("10.9.0.2");
        set(
                with(
                        holder(A, new HeldInstance(DB, BESIDE, 1, false), copy(remote, 1)),
                        MemberStatus.SUSPECT));

        assertThat(Router.create().route(catalog, "db").instances()).containsExactly(remote);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD", "LEFT"})
    void instancesOutliveTheirHolderAsALastResort(MemberStatus end) {
        CatalogSnapshot before = set(holder(A, copy(DB, 1)));
        set(with(holder(A, copy(DB, 1)), end));
        assertThat(catalog.route("db").isLastResort()).isTrue();
        assertThat(catalog.all("db"))
                .extracting(CatalogEntry::state)
                .containsExactly(InstanceState.UNCONFIRMED);
        History history = new History(B, () -> Instant.EPOCH, () -> 0, it -> {});
        history.catalogChanged(before, catalog);
        assertThat(history.endedInstances()).isEmpty();
        history.catalogChanged(catalog, set(holder(B, withdrawal(2))));
        assertThat(history.endedInstances()).hasSize(1);
    }

    @Test
    void instancesOutliveARestartOfTheirHolder() {
        NodeId restarted = new NodeId(A.address(), 2);
        set(holder(A, copy(DB, 5)));
        set(holder(restarted));
        assertThat(listed()).containsExactly(DB);

        set(holder(restarted, copy(DOWN, 1)));
        assertThat(listed()).containsExactly(DOWN);

        set(holder(restarted));
        assertThat(listed()).as("the old copy does not return").isEmpty();
    }

    @Test
    void aWithdrawnInstanceDoesNotReturnWhenItsHoldersDie() {
        set(holder(A, copy(DB, 1)));
        set(holder(B, withdrawal(2)));
        set(with(holder(A, copy(DB, 1)), MemberStatus.DEAD));
        set(with(holder(B, withdrawal(2)), MemberStatus.DEAD));

        assertThat(listed()).isEmpty();
    }

    @Test
    void aRestartedHolderCanWithdrawAnInstanceThatItDoesNotKnow() {
        NodeId restarted = new NodeId(A.address(), 2);
        set(holder(A, copy(DB, 5)));
        claims.withdraw(DB.key(), CatalogSnapshot.empty(), restarted, 0);

        set(holder(restarted, claims.announced().iterator().next()));

        assertThat(listed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ELSEWHERE, false", "OVERDUE, false", "UNREACHABLE, true"})
    void aCopyThatIsReleasedInDoubtStaysUnconfirmed(Holding holding, boolean stays) {
        set(holder(A, new HeldInstance(DB, holding, 1, false)));
        set(holder(A));
        set(holder(A, copy(Instance.of("mail", "m", "10.9.0.3", 25), 1)));

        assertThat(listed()).hasSize(stays ? 1 : 0);
    }

    @Test
    void aChangeOfOneServiceKeepsTheListOfAnother() {
        Instance mail = Instance.of("mail", "m", "10.9.0.3", 25);
        List<CatalogEntry> before = set(holder(A, copy(DB, 1), copy(mail, 1))).all("mail");

        assertThat(set(holder(A, copy(DOWN, 2), copy(mail, 1))).all("mail")).isSameAs(before);
    }

    @Test
    void anEjectionOutlastsAChangeOfTheHolderButNotANewRegistration() {
        Balancer<Instance> balancer =
                new Balancer<>(Target::of, () -> 0, Balancer.DEFAULT_EJECTION_TIME, true);
        balancer.update(candidates(holder(B, copy(DB, 1))), 0);
        balancer.start(DB, 0).end(ConnectionFailure.REFUSED, 0);

        balancer.update(candidates(holder(A, copy(DB, 1))), 1);
        assertThat(balancer.pickIfHealthy(List.of(DB), List.of(), 1)).isEmpty();
        balancer.update(candidates(holder(A, copy(DB, 3))), 2);
        assertThat(balancer.pickIfHealthy(List.of(DB), List.of(), 2)).isPresent();
    }

    private List<Candidate<Instance>> candidates(Member holder) {
        return Router.create().route(set(holder), "db").candidates(it -> it);
    }

    @Test
    void aNodeRaisesTheClaimOnlyToChangeTheInstance() {
        set(holder(B, copy(DB, 4)));

        claims.hold(DB, ELSEWHERE, catalog, A);
        assertThat(claims.announced()).containsExactly(copy(DB, 4));
        assertThat(claims.hold(DB, ELSEWHERE, catalog, A)).isFalse();

        claims.hold(DOWN, ELSEWHERE, catalog, A);
        assertThat(claims.hold(DOWN, ELSEWHERE, catalog, A)).isFalse();
        assertThat(claims.announced()).containsExactly(copy(DOWN, 5));

        claims.withdraw(DB.key(), catalog, A, 0);
        claims.hold(DB, ELSEWHERE, catalog, A);
        assertThat(claims.announced()).containsExactly(copy(DB, 7));
    }

    @Test
    void aNodeDropsItsCopyWhenItSeesAHigherClaim() {
        claims.hold(DB, ELSEWHERE, catalog, A);
        assertThat(claims.dropOutdated(set(holder(B, copy(DB, 1))), A)).isFalse();

        assertThat(claims.dropOutdated(set(holder(B, withdrawal(2))), A)).isTrue();
        assertThat(claims.announced()).isEmpty();
    }

    @Test
    void aWithdrawalIsAnnouncedForTwoMinutes() {
        claims.withdraw(DB.key(), set(holder(B, copy(DB, 1))), A, 0);

        claims.expire(HeldInstanceClaims.WITHDRAWAL_TIME.toNanos() - 1);
        assertThat(claims.announced()).containsExactly(withdrawal(2));
        claims.expire(HeldInstanceClaims.WITHDRAWAL_TIME.toNanos());
        assertThat(claims.announced()).isEmpty();
    }

    @Test
    void whatANodeMayHoldFitsItsMetadataBesideTheLargestOwnInstances() {
        Instance large = DB.withMetadata(Map.of("text", "x".repeat(1000)));
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; ; i++) {
                                claims.hold(DB.withId("gone-" + i), ELSEWHERE, catalog, A);
                                claims.withdraw(DB.withId("gone-" + i).key(), catalog, A, 0);
                                claims.hold(large.withId("db-" + i), ELSEWHERE, catalog, A);
                            }
                        })
                .hasMessageContaining("bytes, more than the limit of " + Limits.FULL_HELD_BYTES);
        assertThat(
                        claims.hold(
                                large.withId("db-0")
                                        .withVersion("v".repeat(128))
                                        .withMetadata(
                                                Map.of(
                                                        "a",
                                                        "x".repeat(1000),
                                                        "b",
                                                        "x".repeat(1000))),
                                ELSEWHERE,
                                catalog,
                                A))
                .as("a change still fits")
                .isTrue();
        List<Instance> own =
                IntStream.range(0, 63)
                        .mapToObj(
                                i ->
                                        Instance.of("own", "" + i, "host", 80)
                                                .withMetadata(large.metadata()))
                        .toList();

        byte[] content =
                TestRecords.encode(
                        new NodeMetadata(
                                1,
                                new TreeMap<>(),
                                own,
                                List.copyOf(claims.announced()),
                                List.of()));

        assertThat(content.length).isGreaterThan(Limits.NODE_METADATA_BYTES - 3000);
        assertThat(TestRecords.decode(1, content, reason -> {}).held())
                .isEqualTo(List.copyOf(claims.announced()));
    }

    @Test
    void aFullNodeCanStillChangeAndWithdraw() {
        for (int i = 0; i < Limits.HELD_INSTANCES; i++) {
            claims.hold(DB.withId("db-" + i), ELSEWHERE, catalog, A);
        }
        assertThatThrownBy(() -> claims.hold(DB.withId("more"), ELSEWHERE, catalog, A))
                .hasMessageContaining("limit of 2560");

        assertThat(claims.hold(DOWN, ELSEWHERE, catalog, A)).isTrue();
        assertThat(claims.withdraw(DB.key(), catalog, A, 0)).isTrue();
        assertThat(claims.hold(DB.withId("more"), ELSEWHERE, catalog, A)).isTrue();
    }

    private CatalogSnapshot set(Member member) {
        members.put(member.id().address(), member);
        keeper.update(List.copyOf(members.values()), 0);
        catalog = keeper.catalog();
        return catalog;
    }

    private List<Instance> listed() {
        return catalog.all("db").stream().map(CatalogEntry::instance).toList();
    }

    private static HeldInstance copy(Instance instance, long claim) {
        return new HeldInstance(instance, ELSEWHERE, claim, false);
    }

    private static HeldInstance withdrawal(long claim) {
        return new HeldInstance(DB, ELSEWHERE, claim, true);
    }

    private static Member holder(NodeId id, HeldInstance... held) {
        var metadata = new NodeMetadata(1, new TreeMap<>(), List.of(), List.of(held), List.of());
        return new Member(id, MemberStatus.ALIVE, 1, Optional.of(metadata));
    }

    private static Member with(Member member, MemberStatus status) {
        return new Member(member.id(), status, 1, member.metadata());
    }
}
