package io.gossipdiscovery.internal.report.diagnosis;

import static io.gossipdiscovery.model.ProblemKind.NO_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each member runs one application, in virtual time. */
class DiagnoserTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final Map<String, Member> members = new LinkedHashMap<>();
    private CatalogKeeper keeper = new CatalogKeeper();
    private Instant now = START;
    private final History history = new History(new NodeId(Address.v4(1, 1), 1), () -> now, () -> 0, event -> {});

    DiagnoserTest() {
        Stream.of("shop-1", "orders-1", "cart-1", "billing-1", "tax-1").forEach(this::start);
    }

    @Test
    void onlyAnIsolationThatLastsIsTold() {
        history.isolationChanged(true);
        pass(5);
        assertThat(diagnose()).isEmpty();

        pass(6);
        assertThat(texts()).singleElement().asString().startsWith("This node gets no reply");
    }

    @Test
    void aRestartDoesNotChangeSinceWhenAServiceIsUnhealthy() {
        Instant fault = now;
        set("tax-1", MemberStatus.ALIVE, InstanceStatus.DOWN);
        pass(300);

        start("tax-2", InstanceStatus.DOWN);
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DOWN);

        assertThat(diagnose())
                .map(Problem::text, Problem::since, Problem::affectsCalls)
                .containsExactly(tuple(
                        "tax has no healthy instance (since 2030-01-01T00:00:00Z). Its instance is down.",
                        fault,
                        true));
    }

    @Test
    void aZoneThatHasLostHalfOfItsInstancesIsAnAlarm() {
        Stream.of("cart-2", "tax-2").forEach(this::start);

        Stream.of("cart-2", "tax-2").forEach(it -> set(it, MemberStatus.ALIVE, InstanceStatus.DOWN));

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(
                        tuple("Zone 2 has lost 2 instances.", true),
                        tuple("cart-2 is unhealthy.", false),
                        tuple("tax-2 is unhealthy.", false));
    }

    @Test
    void aCrashIsToldUntilItsInstanceIsReplaced() {
        start("tax-2");
        set("tax-2", MemberStatus.DEAD, InstanceStatus.UP);
        pass(5);
        start("tax-3", InstanceStatus.STARTING);
        members.remove("tax-2");
        keeper = new CatalogKeeper(); // as after a refused port check
        set("tax-3", MemberStatus.ALIVE, InstanceStatus.STARTING);
        assertThat(diagnose()).map(Problem::subject).containsExactly("tax-2");

        set("tax-3", MemberStatus.ALIVE, InstanceStatus.UP);
        assertThat(diagnose()).isEmpty();
        assertThat(history.terminatedInstances()).hasSize(1);
    }

    @Test
    void aCrashLoopIsToldAlthoughItsInstanceIsBack() {
        Member first = members.get("tax-1");
        for (int i = 0; i < 3; i++) {
            assertThat(diagnose()).isEmpty();
            pass(60);
            set(
                    NodeId.of(first.id().address(), now.minusSeconds(1), 0),
                    MemberStatus.ALIVE,
                    first.instances().get(0));
        }
        assertThat(diagnose()).map(Problem::summary).containsExactly("tax keeps crashing.");

        pass(15 * 60);
        assertThat(diagnose()).isEmpty();
    }

    @Test
    void theLossOfAllInstancesIsToldWithoutAnyCount() {
        set("tax-1", MemberStatus.DEAD, InstanceStatus.UP);
        members.remove("tax-1");
        keeper = new CatalogKeeper(); // as after a refused port check
        set("shop-1", MemberStatus.ALIVE, InstanceStatus.UP);

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("tax has no instance.", true));
    }

    @Test
    void aMissingServiceIsNamedWithItsCallersUntilItJoins() {
        start("shop-2");
        miss("shop-1", "stock");
        miss("shop-2", "STOCK");
        miss("cart-1", "stock", "biling");

        assertThat(diagnose())
                .map(Problem::summary, Problem::affected, Problem::affectsCalls)
                .containsExactly(
                        tuple("cart calls biling, which has no instance.", List.of("cart"), false),
                        tuple("cart and shop call stock, which has no instance.", List.of("cart", "shop"), false));
        assertThat(texts().get(0)).contains("Did you mean billing?");

        start("stock-1");
        assertThat(diagnose()).map(Problem::subject).containsExactly("biling");
        set("cart-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        miss("cart-1", "biling");
        assertThat(diagnose()).map(Problem::kind).containsExactly(NO_INSTANCE);
    }

    @Test
    void aKnownServiceKeepsItsOwnEntryAndComesBeforeUnknownNames() {
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        miss("shop-1", "admin", "tax");

        assertThat(diagnose())
                .map(Problem::kind, Problem::affected)
                .containsExactly(
                        tuple(NO_INSTANCE, List.of("shop")), tuple(ProblemKind.MISSING_SERVICE, List.of("shop")));
        assertThat(texts().get(0)).endsWith("The last one, tax-1, was stopped. shop calls tax.");
    }

    private void miss(String member, String... services) {
        Member it = members.get(member);
        List<NodeProblem> problems = Stream.of(services)
                .map(name -> new NodeProblem(ProblemKind.MISSING_SERVICE, name))
                .toList();
        members.put(
                member,
                new Member(
                        it.id(),
                        it.status(),
                        1,
                        Optional.of(new NodeMetadata(2, new TreeMap<>(), it.instances(), problems))));
    }

    private void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    private long nanos() {
        return Duration.between(START, now).toNanos();
    }

    private void start(String name) {
        start(name, InstanceStatus.UP);
    }

    /** The number in the name of an instance is its zone. */
    private void start(String name, InstanceStatus status) {
        Address address = Address.v4(0x0a000001 + members.size(), 7946);
        String[] parts = name.split("-", -1);
        Instance instance = Instance.of(parts[0], name, address.host(), 80).withMetadata("zone", parts[1]);
        set(NodeId.of(address, now, 0), MemberStatus.ALIVE, instance.withStatus(status));
    }

    private void set(String name, MemberStatus status, InstanceStatus ofInstance) {
        Member member = members.get(name);
        set(member.id(), status, member.instances().get(0).withStatus(ofInstance));
    }

    private void set(NodeId id, MemberStatus status, Instance instance) {
        Member member = new Member(id, status, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(instance))));
        history.memberChanged(members.put(instance.id(), member), member);
        CatalogSnapshot before = keeper.catalog();
        history.catalogChanged(before, keeper.update(List.copyOf(members.values()), nanos()));
    }

    private List<Problem> diagnose() {
        return Diagnoser.diagnose(
                List.copyOf(members.values()), keeper.catalog(), history.observations(), null, false, null);
    }

    private List<String> texts() {
        return diagnose().stream().map(Problem::text).toList();
    }
}
