package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.model.ProblemKind.BRIDGE_OPEN;
import static io.gossipdiscovery.model.ProblemKind.CALLS_FAIL;
import static io.gossipdiscovery.model.ProblemKind.FALLBACK;
import static io.gossipdiscovery.model.ProblemKind.LAST_RESORT;
import static io.gossipdiscovery.model.ProblemKind.TCP_BLOCKED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.internal.report.problems.ProblemTracker;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application calls orders. The tracker is updated once a second. */
class OwnCallsTest {

    private static final long SECOND = 1_000_000_000L;

    private final List<ServiceCalls<?>> balancers = new ArrayList<>();
    private final ProblemTracker tracker = new ProblemTracker(balancers);
    private final PriorityBalancer<Instance> balancer = new PriorityBalancer<>(
            "orders", Target::of, new Random(1)::nextDouble, new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
    private final Subscription watch = watch(balancer);
    private final Router router = Router.create();
    private final Map<Integer, Member> members = new TreeMap<>();
    private final CatalogKeeper keeper = new CatalogKeeper();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    private long now = Long.MAX_VALUE - 20 * SECOND;

    private List<Problem> problems = List.of();

    /** How often the list has changed between empty and not empty. */
    private int changes;

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "TIMEOUT"})
    void instancesThatAllFailAlikeAreAProblemWithin20Seconds(Outcome outcome) {
        run(1);
        run(2);
        call(120, 10, () -> Outcome.SUCCESS);

        call(10, 10, () -> outcome);
        assertThat(problems).isEmpty();
        call(10, 10, () -> outcome);

        assertThat(problems)
                .extracting(Problem::kind, Problem::subject, Problem::affectsCalls, Problem::summary)
                .containsExactly(tuple(CALLS_FAIL, "orders", true, "100 % of the calls to orders fail."));
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCESS", "CLIENT_ERROR", "ABANDONED"})
    void otherOutcomesAreNoFailures(Outcome outcome) {
        run(1);

        call(120, 10, () -> outcome);

        assertThat(changes).isZero();
    }

    @Test
    void aFallbackIsReportedInPlaceOfTheLastResortWhileItGetsCalls() {
        run(1);
        lose(1);
        new NamedBalancer(balancer, () -> true).attach();

        call(12, 1, () -> Outcome.SUCCESS);
        assertThat(problems).extracting(Problem::kind).containsExactly(FALLBACK);

        pass(45);
        assertThat(problems).extracting(Problem::kind).containsExactly(LAST_RESORT);
    }

    @Test
    void aFallbackAfterErrorsDoesNotBlameGossip() {
        run(1);
        new NamedBalancer(balancer, () -> true).attach();

        call(12, 1, () -> Outcome.SUCCESS);

        assertThat(problems).isEmpty();

        call(30, 1, () -> Outcome.ERROR);

        assertThat(problems).extracting(Problem::kind).containsExactly(CALLS_FAIL);
    }

    @Test
    void callsThatHangUntilTheirClientsGiveUpFail() {
        run(1);
        for (int i = 0; i < 11; i++) {
            Call<Instance> call = pick().orElseThrow();
            pass(3);
            call.end(Outcome.ABANDONED, now);
        }

        assertThat(problems).extracting(Problem::kind).containsExactly(CALLS_FAIL);
    }

    @Test
    void callsWithoutAnInstanceFail() {
        call(30, 1, () -> Outcome.SUCCESS);

        assertThat(problems)
                .singleElement()
                .extracting(Problem::detail)
                .asString()
                .contains("no instance");
    }

    @Test
    void aCallCountsAlthoughItsInstanceHasGoneMeanwhile() {
        for (int node = 1; node <= 30; node++) {
            run(node);
            Call<Instance> call = pick().orElseThrow();
            end(node, MemberStatus.DEAD);
            run(node + 1);
            pick(); // makes the balancer forget the instance
            call.end(Outcome.ERROR, now);
            pass(1);
        }

        assertThat(problems).extracting(Problem::kind).containsExactly(CALLS_FAIL);
    }

    @Test
    void theProblemEndsWhenCallsSucceedAgain() {
        run(1);
        call(600, 100, () -> Outcome.ERROR);

        call(15, 100, () -> Outcome.SUCCESS);
        assertThat(problems).noneMatch(Problem::affectsCalls);
        call(35, 100, () -> Outcome.SUCCESS);

        assertThat(problems).isEmpty();
        assertThat(changes).isEqualTo(2);
    }

    @Test
    void theProblemEndsWhenTheCallsStop() {
        run(1);
        call(60, 10, () -> Outcome.ERROR);

        pass(120);
        assertThat(problems).isNotEmpty();

        pass(40);

        assertThat(problems).isEmpty();
    }

    @Test
    void theProblemEndsWhenTheCallerIsRemoved() {
        call(60, 10, () -> Outcome.ERROR);

        watch.close();
        call(15, 10, () -> Outcome.ERROR);

        assertThat(changes).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 60, 110})
    void rareCallsAreOneProblemFromTheThirdFailureUntilCallsSucceed(int pauseSeconds) {
        run(1);
        for (int i = 1; i <= 8; i++) {
            call(1, 1, () -> Outcome.ERROR);
            pass(pauseSeconds - 1);
            assertThat(problems).hasSize(i < 3 ? 0 : 1);
        }
        assertThat(changes).isOne();

        for (int i = 0; i < 10; i++) {
            call(1, 1, () -> Outcome.SUCCESS);
            pass(pauseSeconds - 1);
        }

        assertThat(problems).isEmpty();
    }

    @Test
    void aBurstOfFailuresIsNoProblem() {
        run(1);
        call(3, 100, () -> Outcome.ERROR);
        call(120, 10, () -> Outcome.SUCCESS);

        assertThat(changes).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMajorityOfRandomFailuresIsOneLastingProblem(long seed) {
        Random random = new Random(seed);
        double share = 0.7 + 0.3 * random.nextDouble();
        int rate = 5 + random.nextInt(30);
        Supplier<Outcome> outcomes = () -> random.nextDouble() < share ? Outcome.ERROR : Outcome.SUCCESS;
        run(1);
        call(60, rate, () -> Outcome.SUCCESS);

        call(30, rate, outcomes);
        assertThat(problems).isNotEmpty();
        call(300, rate, outcomes);

        assertThat(changes).isOne();
    }

    /** Instances come and go, and calls have the usual errors at changing rates. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aHealthyClusterHasNoProblem(long seed) {
        Random random = new Random(seed);
        double errors = random.nextDouble() * 0.02;
        double declined = random.nextDouble();
        Supplier<Outcome> outcomes = () -> random.nextDouble() < errors
                ? Outcome.ERROR
                : random.nextDouble() < declined ? Outcome.CLIENT_ERROR : Outcome.SUCCESS;
        List<Integer> running = new ArrayList<>(List.of(1));
        run(1);
        for (int node = 2; node < 60; node++) {
            int rate = random.nextInt(3) * random.nextInt(10);
            if (running.size() == 1 || random.nextBoolean()) {
                run(node, InstanceStatus.STARTING);
                call(random.nextInt(20), rate, outcomes);
                run(node);
                running.add(node);
            } else {
                int old = running.remove(0);
                run(old, InstanceStatus.DRAINING);
                call(random.nextInt(20), rate, outcomes);
                end(old, MemberStatus.LEFT);
            }
            call(10 + random.nextInt(30), rate, outcomes);
        }

        assertThat(changes).isZero();
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("sim.problems", 4));
    }

    @Test
    void aServiceThatIsStoppedOnPurposeAndNotCalledIsNoProblem() {
        run(1);
        call(60, 10, () -> Outcome.SUCCESS);
        run(1, InstanceStatus.DRAINING);
        call(60, 10, () -> Outcome.SUCCESS);

        end(1, MemberStatus.LEFT);
        pass(120);

        assertThat(changes).isZero();
    }

    @Test
    void theWorstProblemComesFirstAndThoseOfANodeEndWithIt() {
        List<NodeProblem> announced =
                List.of(new NodeProblem(BRIDGE_OPEN, "Open."), new NodeProblem(TCP_BLOCKED, "Blocked."));
        set(7, List.of(), announced);
        run(1);
        assertThat(CatalogProblems.of(catalog, List.copyOf(members.values())))
                .extracting(Problem::kind)
                .containsExactly(TCP_BLOCKED, BRIDGE_OPEN);

        call(30, 10, () -> Outcome.ERROR);
        assertThat(problems).extracting(Problem::kind).containsExactly(CALLS_FAIL, TCP_BLOCKED, BRIDGE_OPEN);

        end(7, MemberStatus.LEFT);
        call(10, 10, () -> Outcome.ERROR);
        assertThat(problems).extracting(Problem::kind).containsExactly(CALLS_FAIL);
    }

    private void call(int seconds, int perSecond, Supplier<Outcome> outcomes) {
        for (int second = 0; second < seconds; second++) {
            for (int i = 0; i < perSecond; i++) {
                pick().ifPresent(call -> call.end(outcomes.get(), now));
            }
            pass(1);
        }
    }

    private Optional<Call<Instance>> pick() {
        Selection selection = router.select(catalog, "orders");
        balancer.update(selection.candidates(it -> it), now);
        Optional<Instance> picked = balancer.pick(List.of(), now);
        if (picked.isEmpty()) {
            balancer.engine().foundNoInstance(now);
            balancer.countNoInstance(now);
        }
        return picked.map(it -> balancer.start(it, now));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            boolean wasEmpty = problems.isEmpty();
            problems = tracker.update(catalog, List.copyOf(members.values()), now);
            changes += wasEmpty == problems.isEmpty() ? 0 : 1;
        }
    }

    private static Instance orders(int node) {
        return Instance.of("orders", "orders-" + node, "10.1.0." + node, 8080);
    }

    private void run(int node) {
        run(node, InstanceStatus.UP);
    }

    private void run(int node, InstanceStatus status) {
        set(node, List.of(orders(node).withStatus(status)), List.of());
    }

    private void end(int node, MemberStatus status) {
        Member member = members.get(node);
        set(node, new Member(member.id(), status, 1, member.metadata()));
    }

    private void lose(int node) {
        Member member = members.get(node);
        set(node, new Member(member.id(), MemberStatus.DEAD, 1, member.metadata(), false, true));
    }

    private void set(int node, List<Instance> own, List<NodeProblem> announced) {
        var metadata = new NodeMetadata(1, new TreeMap<>(), own, announced);
        set(
                node,
                new Member(
                        new NodeId(Address.v4(0x0a000000 + node, 7946), 1),
                        MemberStatus.ALIVE,
                        1,
                        Optional.of(metadata)));
    }

    private void set(int node, Member member) {
        members.put(node, member);
        keeper.update(List.copyOf(members.values()), 0);
        catalog = keeper.catalog();
    }

    private Subscription watch(PriorityBalancer<?> watched) {
        ServiceCalls<?> named = new NamedBalancer(watched).attach();
        balancers.add(named);
        return () -> balancers.remove(named);
    }
}
