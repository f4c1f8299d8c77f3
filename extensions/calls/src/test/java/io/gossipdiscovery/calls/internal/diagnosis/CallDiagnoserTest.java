package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.model.ProblemKind.CALLER_FAILS;
import static io.gossipdiscovery.model.ProblemKind.CALLS_FAIL;
import static io.gossipdiscovery.model.ProblemKind.CALLS_SLOW;
import static io.gossipdiscovery.model.ProblemKind.CALLS_UNKNOWN;
import static io.gossipdiscovery.model.ProblemKind.NODE_IMPAIRED;
import static io.gossipdiscovery.model.ProblemKind.NO_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.calls.internal.LocalCalls;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.PlainCaller;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Source;
import io.gossipdiscovery.internal.report.calls.CallGraph.UncountedEdge;
import io.gossipdiscovery.internal.report.diagnosis.Diagnoser;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each member runs one application, and calls through real load balancers in virtual time. */
class CallDiagnoserTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, List<ServiceCalls<?>>> callers = new HashMap<>();
    private final Map<String, LocalCalls> calls = new HashMap<>();
    private CatalogKeeper keeper = new CatalogKeeper();
    private Instant now = START;
    private final History history = new History(new NodeId(Address.v4(1, 1), 1), () -> now, () -> 0, event -> {});
    private final Set<String> silent = new HashSet<>();

    /** How the calls from a member to a service end. A route that is missing makes no calls. */
    private final Map<List<String>, Outcome> routes = new LinkedHashMap<>();

    /** The routes whose calls never end. */
    private final Set<List<String>> hanging = new HashSet<>();

    CallDiagnoserTest() {
        Stream.of("shop-1", "orders-1", "cart-1", "billing-1", "tax-1").forEach(this::start);
    }

    @Test
    void eachServiceOfAChainHasAnEntryWithTheTimeOfItsFault() {
        work("shop-1 orders", "orders-1 billing", "billing-1 tax");
        Instant fault = now;

        fail("shop-1 orders", "orders-1 billing", "billing-1 tax");
        pass(4);

        assertThat(diagnose()).map(Problem::subject).containsExactly("tax", "billing", "orders");
        assertThat(diagnose().get(1).detail())
                .isEqualTo(
                        "That is 8 of 8 in the last 5 s. 8 of its 18 calls to tax failed in the last 10 s. This affects orders.");
        assertThat(diagnose())
                .startsWith(new Problem(
                        CALLS_FAIL,
                        "tax",
                        Problem.Severity.CRITICAL,
                        "100 % of the calls to tax fail.",
                        "That is 8 of 8 in the last 5 s. This affects billing.",
                        fault,
                        "0 %",
                        List.of("tax"),
                        List.of("billing"),
                        "tax",
                        false));
        routes.replaceAll((route, outcome) -> Outcome.SUCCESS);
        pass(11);
        assertThat(diagnose()).noneMatch(Problem::affectsCalls);
        pass(20);
        assertThat(diagnose()).isEmpty();
    }

    @Test
    void theCallsOfAFailingServiceFitTheirStatedPeriod() {
        work("shop-1 orders", "orders-1 billing");
        pass(60);
        fail("shop-1 orders", "orders-1 billing");
        Pattern ownCalls = Pattern.compile("of its (\\d+) calls to billing failed in the last (\\d+) s");

        for (int step = 0; step < 20; step++) {
            pass(7);

            Matcher stated = ownCalls.matcher(String.join(" ", texts()));
            assertThat(stated.find()).isTrue();
            // There are two calls a second, and the current second has had none yet.
            assertThat(Integer.parseInt(stated.group(1))).isEqualTo(2 * (Integer.parseInt(stated.group(2)) - 1));
        }
    }

    @Test
    void aCallerIsNamedIfOthersSucceed() {
        work("shop-1 orders", "orders-1 billing", "cart-1 billing", "shop-1 billing");

        fail("shop-1 orders", "orders-1 billing");
        pass(5);

        assertThat(diagnose()).map(Problem::kind, Problem::subject).containsExactly(tuple(CALLER_FAILS, "orders"));
        assertThat(texts())
                .containsExactly(
                        "100 % of the calls from orders to billing fail (since 2030-01-01T00:01:00Z; before: 0 %). That is 10 of 10 in the last 6 s."
                                + " Of the calls from shop and cart, 0 % fail. 100 % of the calls to orders fail.");
        assertThat(survey().callGraph().edges())
                .filteredOn(it -> it.service().equals("billing"))
                .allMatch(it -> it.faults().isEmpty());
    }

    @Test
    void aPodIsNamedIfItsSiblingsSucceed() {
        start("orders-2");
        work("orders-1 billing", "orders-2 billing");

        fail("orders-2 billing");
        pass(5);

        assertThat(diagnose())
                .map(Problem::subject, Problem::summary)
                .containsExactly(tuple("orders-2", "100 % of the calls from orders-2 to billing fail."));
    }

    @Test
    void anIdlePodDoesNotBringBackAnOutageThatItsSiblingsHaveSeenEnd() {
        start("orders-2");
        work("orders-1 billing", "orders-2 billing");
        fail("orders-1 billing", "orders-2 billing");
        pass(3);
        routes.clear();
        work("orders-1 billing");
        pass(20);

        assertThat(diagnose()).isEmpty();
    }

    @Test
    void anOpenCircuitBreakerDoesNotHideItsService() {
        work("shop-1 orders", "orders-1 tax");
        fail("shop-1 orders", "orders-1 tax");
        pass(2);
        routes.remove(List.of("orders-1", "tax"));

        pass(60);

        assertThat(texts())
                .startsWith(
                        "100 % of the recent calls to tax failed (since 2030-01-01T00:01:00Z; before: 0 %). That is 4 of 4 in the last 63 s."
                                + " No call has followed, as with an open circuit breaker. This affects orders.");
    }

    @Test
    void aCurrentEntryComesBeforeAnEndedOneAndHasTheRegisteredSpelling() {
        work("shop-1 ORDERS", "orders-1 tax");
        fail("shop-1 ORDERS", "orders-1 tax");
        pass(20);

        routes.put(List.of("orders-1", "tax"), Outcome.SUCCESS);
        pass(15);

        assertThat(diagnose())
                .map(Problem::subject, Problem::ended)
                .containsExactly(tuple("orders", false), tuple("tax", true));
    }

    @Test
    void aServiceThatHangsIsNamedAlthoughItsCallerHasNoTimeout() {
        work("shop-1 orders", "orders-1 tax");

        routes.put(List.of("shop-1", "orders"), Outcome.TIMEOUT);
        hanging.add(List.of("orders-1", "tax"));
        pass(10);

        assertThat(diagnose())
                .map(Problem::kind, Problem::subject)
                .containsExactly(tuple(CALLS_SLOW, "tax"), tuple(CALLS_FAIL, "orders"));
    }

    @Test
    void aHangStaysListedAfterItHasTakenAllThreads() {
        work("orders-1 tax");
        hanging.add(List.of("orders-1", "tax"));
        pass(10);
        routes.clear();
        pass(300);

        assertThat(diagnose())
                .map(Problem::summary, Problem::detail, Problem::affectsCalls)
                .containsExactly(tuple(
                        "100 % of the calls to tax take over 250 ms.",
                        "That is 20 of 20 in the last 311 s, with 20 still waiting. The p95 latency rose from about 15 ms to 32.0 s. This affects orders.",
                        false));
    }

    @Test
    void aServiceWithClientErrorsKeepsItsOwnSeverityAndComesBeforeItsFailingCaller() {
        work("shop-1 orders", "orders-1 tax");
        fail("shop-1 orders");
        routes.put(List.of("orders-1", "tax"), Outcome.CLIENT_ERROR);
        pass(10);

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(
                        tuple("100 % of the calls to tax get a client error (4xx).", false),
                        tuple("100 % of the calls to orders fail.", true));
    }

    @Test
    void aLongOutageKeepsItsTimeWhileTheWindowHasItAndNeverBecomesNormal() {
        work("shop-1 orders", "orders-1 tax");
        Instant fault = now;
        fail("shop-1 orders", "orders-1 tax");
        for (int i = 0; i < 100; i++) {
            pass(7);
            assertThat(diagnose()).map(Problem::since).containsExactly(fault, fault);
        }
        pass(300);

        assertThat(diagnose())
                .map(Problem::summary, Problem::since, Problem::before)
                .startsWith(tuple("100 % of the calls to tax fail.", null, ""));
    }

    @Test
    void clientErrorsBecomeNormalOnceTheWindowHasNoEarlierOnes() {
        work("orders-1 tax");
        routes.put(List.of("orders-1", "tax"), Outcome.CLIENT_ERROR);
        pass(14 * 60);
        assertThat(diagnose())
                .map(Problem::summary)
                .containsExactly("100 % of the calls to tax get a client error (4xx).");

        pass(61);

        assertThat(diagnose()).isEmpty();
        assertThat(survey().callGraph().services())
                .singleElement()
                .satisfies(it -> assertThat(it.lastMinute().clientErrors())
                        .isPositive()
                        .isEqualTo(it.lastMinute().calls()));
    }

    @Test
    void onlyARolloutAtThatTimeIsMentioned() {
        work("orders-1 tax", "shop-1 cart");
        start("cart-2");
        set("cart-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        pass(200);
        start("tax-2");
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        fail("orders-1 tax", "shop-1 cart");
        pass(5);

        assertThat(diagnose())
                .map(Problem::subject, it -> it.detail().endsWith("was rolled out."))
                .containsExactlyInAnyOrder(tuple("tax", true), tuple("cart", false));
    }

    @Test
    void aCallerThatHasStartedDuringTheOutageGivesNoTime() {
        fail("orders-1 tax");
        pass(5);

        assertThat(diagnose()).map(Problem::since).containsExactly((Instant) null);
    }

    @Test
    void aPlannedStopIsAnAlarmOnlyIfCallsFail() {
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        assertThat(diagnose()).map(Problem::kind, Problem::affectsCalls).containsExactly(tuple(NO_INSTANCE, false));

        fail("orders-1 tax");
        pass(4);

        assertThat(diagnose())
                .map(Problem::text, Problem::affectsCalls)
                .containsExactly(tuple(
                        "tax has no instance (since 2030-01-01T00:00:00Z). The last one, tax-1, was stopped. 100 % of the calls to tax fail. That is 8 of 8 in the last 5 s, of which the latest found no instance. This affects orders.",
                        true));
    }

    @Test
    void aMisspelledNameIsListedAfterARealOutage() {
        work("orders-1 tax");
        fail("orders-1 tax");
        pass(60);

        fail("shop-1 biling");
        pass(4);

        assertThat(diagnose()).map(Problem::subject).containsExactly("tax", "biling");
        assertThat(texts().get(1)).endsWith("Did you mean billing?");
    }

    @Test
    void callsAreUnknownOnlyIfNoMemberOfAnApplicationAnswers() {
        start("orders-2");

        silent.add("orders-1");
        assertThat(diagnose()).isEmpty();
        silent.add("orders-2");
        assertThat(texts())
                .containsExactly(
                        "No member of orders reports its outgoing calls. They are missing from the call graph.");
    }

    @Test
    void aNodeThatDoesNotWorkSaysSoFirst() {
        Diagnosis found = diagnose("It is stuck", null, null);

        assertThat(found.problems()).map(Problem::kind).containsExactly(NODE_IMPAIRED, CALLS_UNKNOWN);
    }

    @Test
    void aFailedJoinComesFirstAlthoughItIsOnlyAWarning() {
        Problem notJoined = new Problem(ProblemKind.NOT_JOINED, "self", false, "It has not joined.", "");
        Problem outage = new Problem(ProblemKind.CALLS_FAIL, "stock", true, "Calls fail.", "");

        Diagnosis found = diagnose(null, notJoined, new Diagnosis(List.of(outage), null));

        assertThat(found.problems()).containsExactly(notJoined, outage);
    }

    @Test
    void aRiseInRedirectsIsNoClientError() {
        work("orders-1 tax");
        routes.put(List.of("orders-1", "tax"), Outcome.REDIRECT);
        pass(10);

        assertThat(diagnose()).map(Problem::summary).containsExactly("100 % of the calls to tax are redirected.");
        assertThat(survey().callGraph().services().get(0).lastMinute().clientErrors())
                .isZero();
    }

    @Test
    void aCallerThatDoesNotCountIsKnownAndIsNoProblem() {
        start("shop-2");
        callWithoutCounting("shop-1", "tax");
        callWithoutCounting("shop-1", "TAX");
        callWithoutCounting("shop-2", "Tax");

        CallGraph graph = survey().callGraph();

        assertThat(graph.uncounted()).containsExactly(new UncountedEdge("shop", "tax", 2));
        assertThat(graph.edges()).isEmpty();
        assertThat(graph.services()).isEmpty();
        assertThat(graph.missing()).isEmpty();
        assertThat(diagnose()).isEmpty();
    }

    @Test
    void servedRequestsAloneShowAFailingService() {
        callWithoutCounting("shop-1", "tax");
        serve("tax-1", 200, 60);

        serve("tax-1", 500, 15);

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("100 % of the requests to tax fail.", true));
    }

    @Test
    void theCountsOfSomeCallersDoNotPassForTheWholeTraffic() {
        callWithoutCounting("shop-1", "TAX");
        work("orders-1 tax");
        assertThat(survey().callGraph().services()).map(it -> it.source()).containsExactly(Source.SOME_CALLERS);

        serve("tax-1", 200, 60);
        assertThat(survey().callGraph().services()).map(it -> it.source()).containsExactly(Source.INSTANCES);

        fail("orders-1 tax");
        serve("tax-1", 200, 15);
        assertThat(survey().callGraph().services()).map(it -> it.source()).containsExactly(Source.SOME_CALLERS);
        assertThat(diagnose()).map(Problem::summary).containsExactly("100 % of the counted calls to tax fail.");
    }

    @Test
    void aMissingServiceHasOneEntryWhichComesAfterTheOutagesOfKnownServices() {
        work("orders-1 billing", "cart-1 shop");
        miss("shop-1", "stock");
        miss("tax-1", "admin");
        fail("orders-1 billing", "cart-1 shop", "shop-1 stock", "tax-1 admin");
        pass(10);

        assertThat(diagnose()).map(Problem::subject).containsExactly("billing", "shop", "admin", "stock");
        assertThat(texts().get(3))
                .startsWith("shop calls stock, which has no instance")
                .contains("100 % of the calls to stock fail.");
    }

    @Test
    void theEntryOfAFailingServiceNamesItsMissingCalleeIfOnlyServedRequestsAreCounted() {
        serve("shop-1", 200, 60);
        callWithoutCounting("shop-1", "stock");
        miss("shop-1", "stock");

        serve("shop-1", 500, 15);

        assertThat(diagnose())
                .map(Problem::summary)
                .containsExactly("100 % of the requests to shop fail.", "shop calls stock, which has no instance.");
        assertThat(texts().get(0)).endsWith("shop calls stock, which has no instance.");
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

    private void callWithoutCounting(String member, String service) {
        callers.get(member).add(PlainCaller.of(service, true));
    }

    /** Lets a member answer two requests a second. */
    private void serve(String member, int status, int seconds) {
        for (int i = 0; i < seconds; i++) {
            calls.get(member).served().window().addServed(status, nanos());
            calls.get(member).served().window().addServed(status, nanos());
            pass(1);
        }
    }

    private void work(String... all) {
        Stream.of(all).forEach(it -> routes.put(List.of(it.split(" ")), Outcome.SUCCESS));
        pass(60);
    }

    private void fail(String... all) {
        Stream.of(all).forEach(it -> routes.put(List.of(it.split(" ")), Outcome.ERROR));
    }

    /** Makes two calls a second on each route. */
    private void pass(int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            routes.forEach(this::call);
            now = now.plusMillis(500);
        }
    }

    @SuppressWarnings("unchecked")
    private void call(List<String> route, Outcome outcome) {
        List<ServiceCalls<?>> own = callers.get(route.get(0));
        String service = route.get(1);
        if (own.stream().noneMatch(it -> it.service().equals(service))) {
            own.add(new NamedBalancer(new PriorityBalancer<Instance>(
                            service, Target::of, () -> 0.5, new Rules(true, true, true, Duration.ZERO)))
                    .attach());
        }
        var balancer = (PriorityBalancer<Instance>) NamedBalancer.among(own).stream()
                .filter(it -> it.service().equals(service))
                .findAny()
                .orElseThrow()
                .priorities();
        balancer.update(keeper.catalog().select(service).candidates(it -> it), nanos());
        Optional<Call<Instance>> call = balancer.pick(List.of(), nanos()).map(it -> balancer.start(it, nanos()));
        if (call.isEmpty()) {
            balancer.engine().foundNoInstance(nanos());
            balancer.countNoInstance(nanos());
        } else if (!hanging.contains(route)) {
            call.get().end(outcome, nanos() + 10_000_000);
        }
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
        callers.put(name, new ArrayList<>());
        calls.put(name, new LocalCalls(callers.get(name)));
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

    private Diagnosis survey() {
        CallSurvey survey = new CallSurvey(List.copyOf(members.values()), keeper.catalog(), any -> false, now);
        for (Member it : survey.toAsk()) {
            if (silent.contains(it.name())) {
                survey.add(it, CallGraph.Gap.SILENT);
            } else {
                byte[] report = calls.get(it.name()).answer(survey.phase(), nanos());
                survey.addResponse(it, report);
            }
        }
        return survey.evaluate();
    }

    private List<Problem> diagnose() {
        return diagnose(null, null, survey()).problems();
    }

    private Diagnosis diagnose(String failure, Problem notJoined, Diagnosis surveyed) {
        List<Problem> ofDiscovery = Diagnoser.diagnose(
                List.copyOf(members.values()),
                keeper.catalog(),
                history.observations(),
                failure,
                false,
                notJoined,
                any -> false);
        return new CallDiagnoser(keeper.catalog(), history.terminatedInstances())
                .diagnose(ofDiscovery, surveyed, Address.v4(1, 1));
    }

    private List<String> texts() {
        return diagnose().stream().map(Problem::text).toList();
    }
}
