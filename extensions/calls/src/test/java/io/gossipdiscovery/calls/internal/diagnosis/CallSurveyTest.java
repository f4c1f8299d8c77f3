package io.gossipdiscovery.calls.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Callee;
import io.gossipdiscovery.calls.internal.metrics.MemberSample;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.internal.report.calls.CallGraph.Gap;
import io.gossipdiscovery.internal.report.calls.CallGraph.Missing;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallSurveyTest {

    private static final Instant NOW = Instant.ofEpochMilli(2_000_000_000_000L);

    private final List<Member> members = new ArrayList<>();
    private final Map<NodeId, List<Callee>> callees = new HashMap<>();

    @Test
    void inAnyGraphEachFailingServiceHasOneEntryBeforeThoseOfItsCallers() {
        for (int seed = 1; seed <= 500; seed++) {
            Random random = new Random(seed);
            members.clear();
            Set<Integer> failing = new HashSet<>();
            boolean[][] reaches = new boolean[7][7];
            for (int count = random.nextInt(1, 10); count > 0; count--) {
                int from = random.nextInt(7);
                int to = random.nextInt(7);
                fail("s" + from, "s" + to);
                reaches[from][to] = true;
                failing.add(to);
            }
            for (int via = 0; via < 7; via++) {
                for (int pair = 0; pair < 49; pair++) {
                    reaches[pair / 7][pair % 7] |= reaches[pair / 7][via] && reaches[via][pair % 7];
                }
            }

            List<Integer> listed = evaluate().problems().stream()
                    .map(it -> Integer.parseInt(it.subject().substring(1)))
                    .toList();

            assertThat(listed).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(failing);
            for (int i = 0; i < listed.size(); i++) {
                int earlier = listed.get(i);
                assertThat(listed.subList(i, listed.size()))
                        .as("seed %d", seed)
                        .allMatch(it -> !reaches[earlier][it] || reaches[it][earlier]);
            }
        }
    }

    @Test
    void aCycleIsOrderedBySeverityAndName() {
        fail("a", "c");
        fail("c", "b");
        call("b", callee("a", 100, 30, 1, 0));

        assertThat(evaluate().problems()).map(Problem::subject).containsExactly("b", "c", "a");
    }

    @Test
    void theMembersOfAnApplicationShareOneEdge() {
        call("shop", callee("stock", 30, 30, 100, 5));
        call("shop", callee("STOCK", 10, 0, 20, 1));
        call("shop", callee("stock", 5, 0, 0, 9));

        var figures = new CallGraph.Metrics(45, 6, 30, 0, 0, 0, 79, 119, 124);
        assertThat(graph().edges())
                .containsExactly(new Edge("shop", "stock", 3, true, figures, NOW.minusSeconds(1), List.of()));
        assertThat(graph().services()).map(CallGraph.ServiceMetrics::lastMinute).containsExactly(figures);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 64, 200})
    void theSampleHasEachApplicationAndThisNode(int applications) {
        IntStream.range(0, 1000).forEach(it -> call("s" + Math.min(it, applications - 1)));
        Collections.reverse(members);

        List<Member> sample = survey().toAsk();

        assertThat(sample)
                .hasSize(Math.max(MemberSample.SIZE, applications + 1))
                .contains(members.get(0), members.get(1000 - applications));
        assertThat(sample.stream().map(it -> it.instances().get(0).service()).distinct())
                .hasSize(applications);
        assertThat(graph().members()).isEqualTo(1000);
    }

    @Test
    void theSampleHasALimitEvenIfEachMemberIsAnotherApplication() {
        IntStream.range(0, 1000).forEach(it -> call("s" + it));

        assertThat(survey().toAsk()).hasSize(MemberSample.MAX_SIZE);
    }

    @Test
    void aSuspectIsNotWaitedForButCounted() {
        call("shop");
        Member frozen = call("orders");
        members.set(1, new Member(frozen.id(), MemberStatus.SUSPECT, 1, frozen.metadata()));

        assertThat(survey().toAsk()).containsExactly(members.get(0));
        assertThat(graph().missing()).containsExactly(new Missing(frozen.name(), "orders", Gap.SILENT));
    }

    @Test
    void callsAreKnownSinceEachApplicationHasHadAMember() {
        call("shop");
        Member orders = call("orders");
        call("orders");

        assertThat(graph().since()).isEqualTo(orders.id().started());
    }

    /** The 1,000 members form 50 applications, each of which calls ten services ten times a second. */
    @Test
    void twentyOpenClusterPagesShareOneSurveyEveryTwoSeconds() {
        IntStream.range(0, 1000).forEach(it -> call("application-" + it / 20));
        CallWindow window = new CallWindow();
        long end = Duration.ofMinutes(15).toNanos();
        for (long now = 0; now < end; now += 100_000_000) {
            window.stopTiming(window.startTiming(now), 40_000_000);
            window.addServed(200, now);
        }
        Callee callee = new Callee("a-typical-name", window.series(0, end), 10, Symptom.ERROR);
        CallReport report = new CallReport(
                "a-typical-name", Collections.nCopies(10, callee), callee.series(), List.of(), false, List.of());
        List<Member> asked = new ArrayList<>();
        SharedResult<Boolean> shared =
                new SharedResult<>(() -> CompletableFuture.completedFuture(asked.addAll(survey().toAsk())));

        for (long millis = 0; millis < 60_000; millis += 2000 / 20) {
            shared.get(millis * 1_000_000);
        }

        assertThat(asked.size() / 60.0)
                .as("two members of each application in two seconds")
                .isBetween(20.0, 50.5);
        assertThat(asked.size() * Codec.toBytes(Limits.PAYLOAD_BYTES, report::readOrWrite).length / 60)
                .as("bytes a second")
                .isLessThan(300_000);
    }

    private void fail(String caller, String service) {
        call(caller, callee(service, 9, 9, 1, 0));
    }

    private static Callee callee(String service, int calls, int errors, int millis, int idleSeconds) {
        CallWindow window = new CallWindow();
        for (int i = 0; i < calls; i++) {
            window.stopTiming(window.startTiming(0), millis * 1_000_000L);
            window.addServed(i < errors ? 500 : 200, 0);
        }
        return new Callee(service, window.series(0, 5_000_000_000L), 1000L * idleSeconds, Symptom.ERROR);
    }

    /** Adds a member, which has started after all others. */
    private Member call(String caller, Callee... called) {
        int number = members.size() + 1;
        NodeId id = new NodeId(Address.v4(0x0a000000 + number, 7946), number * 1_000_000_000L);
        Instance instance = Instance.of(caller, "id-" + number, id.address().host(), 80);
        Member member = new Member(
                id, MemberStatus.ALIVE, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(instance))));
        members.add(member);
        callees.put(id, List.of(called));
        return member;
    }

    private CallSurvey survey() {
        return new CallSurvey(members, CatalogSnapshot.empty(), any -> false, NOW);
    }

    private CallGraph graph() {
        return evaluate().callGraph();
    }

    private Diagnosis evaluate() {
        CallSurvey survey = survey();
        survey.toAsk()
                .forEach(it -> survey.add(
                        it, new CallReport("", callees.get(it.id()), CallSeries.EMPTY, List.of(), false, List.of())));
        return survey.evaluate();
    }
}
