package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.model.ExternalState.BESIDE;
import static io.gossipdiscovery.model.ExternalState.ELSEWHERE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.calls.balancer.Balancer;
import io.gossipdiscovery.internal.calls.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.routing.Candidate;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ExternalCatalogTest {
    private static final NodeId A = TestNode.nodeId(1, 1);
    private static final NodeId B = TestNode.nodeId(2, 1);
    private static final Instance DB = Instance.of("db", "db-1", "10.9.0.1", 5432);
    private static final Instance DOWN = DB.withStatus(InstanceStatus.DOWN);

    private final Map<Object, Member> members = new LinkedHashMap<>();
    private final LocalExternalInstances registered = new LocalExternalInstances(RecordCodec::size);
    private final CatalogKeeper keeper = new CatalogKeeper();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    @Test
    void anInstanceRegisteredByTwoNodesIsListedOnceAndTheHigherVersionWins() {
        set(registrar(A, copy(DB, 1)));
        set(registrar(B, copy(DB, 1)));
        assertThat(catalog.all("DB")).extracting(CatalogEntry::node).containsExactly(A);

        set(registrar(B, copy(DOWN, 2)));
        assertThat(listed()).containsExactly(DOWN);

        set(registrar(A, tombstone(3)));
        assertThat(catalog.services()).isEmpty();
    }

    @Test
    void theCatalogDoesNotDependOnTheOrderInWhichRegistrarsChange() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<Member> last = new ArrayList<>();
            List<Member> earlier = new ArrayList<>();
            for (int node = 1; node <= 4; node++) {
                earlier.add(randomRegistrar(TestNode.nodeId(node, 1), random));
                last.add(randomRegistrar(TestNode.nodeId(node, 1), random));
            }
            List<CatalogEntry> expected = new CatalogKeeper().update(last, 0).all("db");
            Collections.shuffle(earlier, random);
            Collections.shuffle(last, random);
            earlier.forEach(this::set);
            last.forEach(this::set);
            assertThat(catalog.all("db")).as("round %d", round).isEqualTo(expected);
        }
    }

    private static Member randomRegistrar(NodeId id, Random random) {
        ExternalState state = random.nextBoolean() ? BESIDE : ELSEWHERE;
        var external = new ExternalInstance(
                random.nextBoolean() ? DB : DOWN, state, 1 + random.nextInt(2), random.nextInt(4) == 0);
        Member member = random.nextInt(4) == 0 ? registrar(id) : registrar(id, external);
        return with(member, random.nextBoolean() ? MemberStatus.ALIVE : MemberStatus.SUSPECT);
    }

    @Test
    void aMembersOwnInstanceHidesAnExternalOneWithItsIdOrAddress() {
        set(registrar(A, copy(DB.withHost("evil"), 9), copy(DB.withId("twin"), 9)));
        set(registrar(B).withMetadata(new NodeMetadata(1, new TreeMap<>(), List.of(DB))));

        assertThat(catalog.all("db")).singleElement().matches(it -> it.node().equals(B) && !it.isExternal());
    }

    @Test
    void anInstanceOfASuspectRegistrarIsAvoidedOnlyIfTheyShareAMachine() {
        Instance remote = DB.withId("db-2").withHost("10.9.0.2");
        set(with(registrar(A, new ExternalInstance(DB, BESIDE, 1, false), copy(remote, 1)), MemberStatus.SUSPECT));

        assertThat(Router.create().select(catalog, "db").instances()).containsExactly(remote);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD", "LEFT"})
    void instancesOutliveTheirRegistrarAsALastResort(MemberStatus end) {
        CatalogSnapshot before = set(registrar(A, copy(DB, 1)));
        set(with(registrar(A, copy(DB, 1)), end));
        assertThat(catalog.select("db").isLastResort()).isTrue();
        assertThat(catalog.all("db")).extracting(CatalogEntry::state).containsExactly(InstanceState.UNCONFIRMED);
        History history = new History(B, () -> Instant.EPOCH, () -> 0, it -> {});
        history.catalogChanged(before, catalog);
        assertThat(history.terminatedInstances()).isEmpty();
        history.catalogChanged(catalog, set(registrar(B, tombstone(2))));
        assertThat(history.terminatedInstances()).hasSize(1);
    }

    @Test
    void instancesOutliveARestartOfTheirRegistrar() {
        NodeId restarted = new NodeId(A.address(), 2);
        set(registrar(A, copy(DB, 5)));
        set(registrar(restarted));
        assertThat(listed()).containsExactly(DB);

        set(registrar(restarted, copy(DOWN, 1)));
        assertThat(listed()).containsExactly(DOWN);

        set(registrar(restarted));
        assertThat(listed()).as("the old copy does not return").isEmpty();
    }

    @Test
    void aDeregisteredInstanceDoesNotReturnWhenItsRegistrarsDie() {
        set(registrar(A, copy(DB, 1)));
        set(registrar(B, tombstone(2)));
        set(with(registrar(A, copy(DB, 1)), MemberStatus.DEAD));
        set(with(registrar(B, tombstone(2)), MemberStatus.DEAD));

        assertThat(listed()).isEmpty();
    }

    @Test
    void aRestartedRegistrarCanDeregisterAnInstanceThatItDoesNotKnow() {
        NodeId restarted = new NodeId(A.address(), 2);
        set(registrar(A, copy(DB, 5)));
        registered.deregister(DB.key(), CatalogSnapshot.empty(), restarted, 0);

        set(registrar(restarted, registered.records().iterator().next()));

        assertThat(listed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ELSEWHERE, false", "UNREACHABLE, true"})
    void anInstanceReleasedWhileUnreachableIsKeptAsUnconfirmed(ExternalState state, boolean stays) {
        set(registrar(A, new ExternalInstance(DB, state, 1, false)));
        set(registrar(A));
        set(registrar(A, copy(Instance.of("mail", "m", "10.9.0.3", 25), 1)));

        assertThat(listed()).hasSize(stays ? 1 : 0);
    }

    @Test
    void aChangeOfOneServiceKeepsTheListOfAnother() {
        Instance mail = Instance.of("mail", "m", "10.9.0.3", 25);
        List<CatalogEntry> before =
                set(registrar(A, copy(DB, 1), copy(mail, 1))).all("mail");

        assertThat(set(registrar(A, copy(DOWN, 2), copy(mail, 1))).all("mail")).isSameAs(before);
    }

    @Test
    void anEjectionOutlastsAChangeOfTheRegistrarButNotANewRegistration() {
        Balancer<Instance> balancer = new Balancer<>(Target::of, () -> 0, Balancer.DEFAULT_EJECTION_TIME, true);
        balancer.update(candidates(registrar(B, copy(DB, 1))), 0);
        balancer.start(DB, 0).end(ConnectionFailure.REFUSED, 0);

        balancer.update(candidates(registrar(A, copy(DB, 1))), 1);
        assertThat(balancer.wantedChecks()).isNotEmpty();
        balancer.update(candidates(registrar(A, copy(DB, 3))), 2);
        assertThat(balancer.wantedChecks()).isEmpty();
    }

    private List<Candidate<Instance>> candidates(Member registrar) {
        return Router.create().select(set(registrar), "db").candidates(it -> it);
    }

    @Test
    void aNodeRaisesTheVersionOnlyToChangeTheInstance() {
        set(registrar(B, copy(DB, 4)));

        registered.register(DB, ELSEWHERE, catalog, A);
        assertThat(registered.records()).containsExactly(copy(DB, 4));
        assertThat(registered.register(DB, ELSEWHERE, catalog, A)).isFalse();

        registered.register(DOWN, ELSEWHERE, catalog, A);
        assertThat(registered.register(DOWN, ELSEWHERE, catalog, A)).isFalse();
        assertThat(registered.records()).containsExactly(copy(DOWN, 5));

        registered.deregister(DB.key(), catalog, A, 0);
        registered.register(DB, ELSEWHERE, catalog, A);
        assertThat(registered.records()).containsExactly(copy(DB, 7));
    }

    @Test
    void aNodeDropsItsRegistrationWhenItSeesAHigherVersion() {
        registered.register(DB, ELSEWHERE, catalog, A);
        assertThat(registered.dropOutdated(set(registrar(B, copy(DB, 1))), A)).isFalse();

        assertThat(registered.dropOutdated(set(registrar(B, tombstone(2))), A)).isTrue();
        assertThat(registered.records()).isEmpty();
    }

    @Test
    void aTombstoneIsKeptForTwoMinutes() {
        registered.deregister(DB.key(), set(registrar(B, copy(DB, 1))), A, 0);

        registered.expire(LocalExternalInstances.TOMBSTONE_TIME.toNanos() - 1);
        assertThat(registered.records()).containsExactly(tombstone(2));
        registered.expire(LocalExternalInstances.TOMBSTONE_TIME.toNanos());
        assertThat(registered.records()).isEmpty();
    }

    @Test
    void externalAndOwnInstancesAtTheirSizeLimitsFitIntoTheNodeMetadata() {
        Instance large = DB.withMetadata(Map.of("text", "x".repeat(1000)));
        assertThatThrownBy(() -> {
                    for (int i = 0; ; i++) {
                        registered.register(DB.withId("gone-" + i), ELSEWHERE, catalog, A);
                        registered.deregister(DB.withId("gone-" + i).key(), catalog, A, 0);
                        registered.register(large.withId("db-" + i), ELSEWHERE, catalog, A);
                    }
                })
                .hasMessageContaining("bytes, more than the limit of " + Limits.FULL_EXTERNAL_BYTES);
        assertThat(registered.register(
                        large.withId("db-0")
                                .withVersion("v".repeat(128))
                                .withMetadata(Map.of("a", "x".repeat(1000), "b", "x".repeat(1000))),
                        ELSEWHERE,
                        catalog,
                        A))
                .as("a change still fits")
                .isTrue();
        List<Instance> own = IntStream.range(0, 63)
                .mapToObj(i -> Instance.of("own", "" + i, "host", 80).withMetadata(large.metadata()))
                .toList();

        byte[] content = TestRecords.encode(
                new NodeMetadata(1, new TreeMap<>(), own, List.copyOf(registered.records()), List.of()));

        assertThat(content.length).isGreaterThan(Limits.NODE_METADATA_BYTES - 3000);
        assertThat(TestRecords.decode(1, content, reason -> {}).externalInstances())
                .isEqualTo(List.copyOf(registered.records()));
    }

    @Test
    void aNodeAtTheInstanceLimitCanStillUpdateAndDeregisterInstances() {
        for (int i = 0; i < Limits.EXTERNAL_INSTANCES; i++) {
            registered.register(DB.withId("db-" + i), ELSEWHERE, catalog, A);
        }
        assertThatThrownBy(() -> registered.register(DB.withId("more"), ELSEWHERE, catalog, A))
                .hasMessageContaining("limit of 2560");

        assertThat(registered.register(DOWN, ELSEWHERE, catalog, A)).isTrue();
        assertThat(registered.deregister(DB.key(), catalog, A, 0)).isTrue();
        assertThat(registered.register(DB.withId("more"), ELSEWHERE, catalog, A))
                .isTrue();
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

    private static ExternalInstance copy(Instance instance, long version) {
        return new ExternalInstance(instance, ELSEWHERE, version, false);
    }

    private static ExternalInstance tombstone(long version) {
        return new ExternalInstance(DB, ELSEWHERE, version, true);
    }

    private static Member registrar(NodeId id, ExternalInstance... external) {
        var metadata = new NodeMetadata(1, new TreeMap<>(), List.of(), List.of(external), List.of());
        return new Member(id, MemberStatus.ALIVE, 1, Optional.of(metadata));
    }

    private static Member with(Member member, MemberStatus status) {
        return new Member(member.id(), status, 1, member.metadata());
    }
}
