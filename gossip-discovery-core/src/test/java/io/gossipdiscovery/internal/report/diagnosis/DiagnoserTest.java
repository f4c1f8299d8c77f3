package io.gossipdiscovery.internal.report.diagnosis;

import static io.gossipdiscovery.model.ProblemKind.NO_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.diagnosis.Alarm.Reason;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each member runs one application, in virtual time. */
class DiagnoserTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final Map<String, Member> members = new LinkedHashMap<>();
    private CatalogKeeper keeper = new CatalogKeeper();
    private final Set<String> answering = new HashSet<>();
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

    @Test
    void aReleaseThatFailsToStartIsNamedUntilALaterInstanceIsHealthy() {
        for (int i = 2; i <= 5; i++) {
            pass(30);
            failToStart("tax-" + i);
            assertThat(alarms()).hasSize(i == 2 ? 0 : 1);
        }

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("tax 2.0 fails to start.", false));
        assertThat(texts().get(0)).contains("4 times");
        assertThat(alarms()).containsExactly(ProblemKind.START_FAILS);

        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        assertThat(diagnose())
                .first()
                .returns("tax 2.0 fails to start.", Problem::summary)
                .matches(Problem::affectsCalls);

        pass(1);
        start("tax-6");
        assertThat(diagnose()).isEmpty();
        pass(1);
        set("tax-6", MemberStatus.LEFT, InstanceStatus.DRAINING);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void aStartIsAProblemOnlyAfterFiveMinutes() {
        start("tax-2", InstanceStatus.STARTING);
        pass(299);
        assertThat(diagnose()).isEmpty();

        pass(121);
        assertThat(texts())
                .singleElement()
                .asString()
                .contains("tax does not become ready", "tax-2 has been starting for 7 minutes");
        assertThat(alarms()).containsExactly(ProblemKind.START_FAILS);

        set("tax-2", MemberStatus.ALIVE, InstanceStatus.UP);
        assertThat(diagnose()).isEmpty();
    }

    /** Instances start, take up to three minutes, are switched out of service and back, and are stopped at any stage. */
    @Test
    void noSeriesOfPlannedChangesIsAProblem() {
        List<String> running = new ArrayList<>();
        Random random = new Random(1);
        for (int step = 2; step < 400; step++) {
            String name = "tax-" + step;
            start(name, InstanceStatus.STARTING);
            pass(random.nextInt(181));
            assertThat(diagnose()).as(name).isEmpty();
            set(
                    name,
                    MemberStatus.ALIVE,
                    List.of(InstanceStatus.UP, InstanceStatus.OUT_OF_SERVICE, InstanceStatus.STARTING)
                            .get(step % 3));
            running.add(step % 3 == 2 ? 0 : random.nextInt(running.size() + 1), name);
            if (step % 3 == 2 || random.nextBoolean()) {
                String stopped = running.remove(0);
                set(
                        stopped,
                        MemberStatus.LEFT,
                        members.get(stopped).instances().get(0).status());
            }
            assertThat(diagnose()).as(name).isEmpty();
        }
    }

    @Test
    void anUnhealthyInstanceIsToldWithItsFailingIndicators() {
        set("tax-1", MemberStatus.ALIVE, InstanceStatus.DOWN);
        announce("tax-1", ProblemKind.INDICATORS_FAIL, "db,redis");
        assertThat(texts().get(0)).endsWith("Its instance is down: the health indicators db and redis fail.");

        start("tax-2");
        announce("tax-1", ProblemKind.INDICATORS_FAIL, "db");
        assertThat(diagnose())
                .map(Problem::summary)
                .containsExactly("tax-1 is unhealthy: the health indicator db fails.");
    }

    @Test
    void aStoppedServiceIsCriticalOnlyWhileItIsCalledAndNoAlarmInItself() {
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        assertThat(diagnose()).map(Problem::affectsCalls).containsExactly(false);

        miss("shop-1", "tax", "junk");
        assertThat(diagnose()).map(Problem::affectsCalls).containsExactly(true, false);
        assertThat(alarms()).isEmpty();

        miss("shop-1");
        assertThat(diagnose()).map(Problem::affectsCalls).containsExactly(false);
    }

    @Test
    void theOutageOfAStoppedServiceCountsFromTheEndOfItsDrainWhileItIsCalled() {
        set("tax-1", MemberStatus.ALIVE, InstanceStatus.DRAINING);
        pass(30);
        assertThat(outages("tax")).isEmpty();
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        pass(90);
        assertThat(outages()).isEmpty();
        assertThat(outages("TAX", "junk", "cart")).isEqualTo(Map.of("tax", Duration.ofSeconds(90)));

        start("tax-2", InstanceStatus.STARTING);
        set("tax-2", MemberStatus.LEFT, InstanceStatus.STARTING);
        miss("shop-1", "tax", "junk");
        assertThat(outages()).isEqualTo(Map.of("tax", Duration.ofSeconds(90)));

        pass(7200);
        assertThat(outages()).containsOnlyKeys("tax");
        assertThat(diagnose())
                .first()
                .returns("tax has no instance.", Problem::summary)
                .matches(Problem::affectsCalls);

        start("tax-3");
        assertThat(outages()).isEmpty();
        assertThat(history.entries())
                .last()
                .returns(HistoryEntry.Kind.OUTAGE, HistoryEntry::kind)
                .returns("tax", HistoryEntry::service)
                .returns(Duration.ofSeconds(7290), HistoryEntry::duration);
    }

    @Test
    void aRolloutAndItsRollbackDoNotAddUpButAThirdOutageDoes() {
        set("tax-1", MemberStatus.LEFT, InstanceStatus.DRAINING);
        replaceAfter(60, "tax-2");
        pass(20);
        set("tax-2", MemberStatus.LEFT, InstanceStatus.DRAINING);
        miss("shop-1", "tax");
        pass(60);
        assertThat(outages()).isEqualTo(Map.of("tax", Duration.ofSeconds(60)));
        replaceAfter(0, "tax-3");
        assertThat(outages()).isEmpty();
        assertThat(diagnose()).isEmpty();

        pass(20);
        set("tax-3", MemberStatus.LEFT, InstanceStatus.DRAINING);
        replaceAfter(60, "tax-4");
        assertThat(outages()).isEqualTo(Map.of("tax", Duration.ofSeconds(180)));
        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("tax keeps losing its last instance.", true));
    }

    @Test
    void anOnlyInstanceThatKeepsCrashingIsCriticalBetweenItsRestarts() {
        pass(1);
        kill("tax-1");
        replaceAfter(45, "tax-2");
        pass(15);
        assertThat(outages()).isEmpty();

        kill("tax-2");
        replaceAfter(45, "tax-3");
        pass(15);
        assertThat(outages()).isEqualTo(Map.of("tax", Duration.ofSeconds(90)));
        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("tax keeps crashing.", true));
        assertThat(fullAlarms()).containsExactly(new Alarm(ProblemKind.INSTANCES_LOST, "tax", Reason.CRASH_LOOP));

        pass(105);
        assertThat(outages()).isEmpty();
        assertThat(diagnose()).isEmpty();
    }

    @Test
    void anAlarmSaysWhatHasHappenedToWhichService() {
        Stream.of("cart-2", "tax-2", "orders-2").forEach(this::start);
        pass(1);
        set("cart-2", MemberStatus.ALIVE, InstanceStatus.DOWN);
        kill("tax-2");
        set("orders-2", MemberStatus.DEAD, InstanceStatus.UP);

        assertThat(fullAlarms())
                .map(Alarm::service, Alarm::reason)
                .containsExactly(
                        tuple("cart", Reason.UNHEALTHY),
                        tuple("orders", Reason.NO_REPLY),
                        tuple("tax", Reason.CRASHED));
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_KEY, 5, 1",
        "NOT_ENCRYPTED, 5, 1",
        "UNKNOWN_KEY, 0, 0",
        "UNKNOWN_KEY, 60, 0",
        "CLUSTER, 5, 1",
        "CLUSTER, 60, 0",
        "VERSION, 5, 1",
        "MALFORMED, 5, 0"
    })
    void onlyAWrongSettingThatKeepsArrivingIsAWarning(DropReason reason, int intervalSeconds, int warnings) {
        set("tax-1", MemberStatus.ALIVE, InstanceStatus.DOWN);
        for (int i = 0; i < 10; i++) {
            pass(intervalSeconds);
            history.packetRejected(Address.parse("10.9.9.9:7946"), reason);
        }

        assertThat(diagnose()).hasSize(1 + warnings).first().returns(NO_INSTANCE, Problem::kind);
        assertThat(diagnose().get(0).detail())
                .as("the sender is not the cause of this outage")
                .doesNotContain("10.9.9.9");
        assertThat(alarms()).containsExactly(NO_INSTANCE);
        pass(20);
        assertThat(diagnose()).hasSize(1);
    }

    @Test
    void blockedUdpIsToldOnceAboutTheHostThatAllReportsShare() {
        String blocked = members.get("cart-1").id().address().toString();
        Stream.of("shop-1", "orders-1", "tax-1").forEach(it -> announce(it, ProblemKind.UDP_BLOCKED, blocked));
        announce(
                "cart-1",
                ProblemKind.UDP_BLOCKED,
                members.get("tax-1").id().address().toString());
        announce("billing-1", ProblemKind.UDP_BLOCKED, "no address");

        assertThat(diagnose())
                .map(Problem::subject, Problem::summary)
                .containsExactly(tuple(blocked, "UDP is blocked between 10.0.0.3 and other hosts."));

        announce(
                "billing-1",
                ProblemKind.UDP_BLOCKED,
                members.get("shop-1").id().address().toString());
        assertThat(diagnose()).hasSize(4);
    }

    /** Prints what a scrape adds at most, which is one such diagnosis. */
    @Test
    @Tag("release")
    void aThousandMembersOfWhichATenthIsUnhealthyHaveOneAlarmForEachService() {
        for (int i = 0; i < 1000; i++) {
            String name = "service" + i % 50 + "-" + i;
            start(name, i < 100 ? InstanceStatus.DOWN : InstanceStatus.UP);
            announce(name, ProblemKind.INDICATORS_FAIL, i < 100 ? new String[] {"db"} : new String[0]);
        }
        IntStream.range(0, 50).forEach(i -> alarms());

        long startNanos = System.nanoTime();
        IntStream.range(0, 100).forEach(i -> assertThat(alarms()).hasSize(50));
        System.out.printf(
                "The alarms of 1,000 members take %d microseconds%n", (System.nanoTime() - startNanos) / 100_000);
    }

    @Test
    void callersThatGetNoAnswerShareOneEntryWhichBlamesThemIfThisNodeGetsAnswers() {
        NodeProblem down = new NodeProblem(ProblemKind.INSTANCE_UNREACHABLE, "No answer.", "tax", "");
        announce("cart-1", List.of(down, new NodeProblem(down.kind(), "One is silent.", "orders", "orders-1")));
        announce("billing-1", List.of(down));

        assertThat(diagnose())
                .map(Problem::subject, Problem::service, Problem::affected, Problem::affectsCalls)
                .containsExactly(
                        tuple("tax", "tax", List.of("billing", "cart"), true),
                        tuple("orders-1", "orders", List.of("cart"), false));

        answering.add("tax");
        assertThat(diagnose().get(0))
                .extracting(Problem::service, Problem::services, Problem::affectsCalls)
                .containsExactly("billing", List.of("tax"), true);
    }

    @Test
    void theLastMemberSaysThatTheOthersRefuseAndDoesNotBlameItself() {
        Stream.of("orders-1", "cart-1", "billing-1", "tax-1").forEach(it -> {
            NodeId id = members.get(it).id();
            history.memberDeclaredDead(
                    new Rumor.Dead(id, 1, members.get("shop-1").id(), 0, FailureEvidence.CONNECTION_REFUSED, null),
                    true);
            set(it, MemberStatus.DEAD, InstanceStatus.UP);
        });
        history.generationChanged(
                members.get("shop-1").id(), members.get("shop-1").id());
        answering.add("tax");
        announce("shop-1", List.of(new NodeProblem(ProblemKind.INSTANCE_UNREACHABLE, "No answer.", "tax", "")));

        assertThat(diagnose())
                .filteredOn(it -> it.kind() == ProblemKind.INSTANCE_UNREACHABLE)
                .singleElement()
                .matches(Problem::affectsCalls)
                .extracting(Problem::detail)
                .asString()
                .contains("Their processes have ended, or a firewall");
    }

    @Test
    void theSentenceOfAnEarlierReleaseIsAWarning() {
        announce("cart-1", ProblemKind.INSTANCE_UNREACHABLE, "cart gets no answer from tax.");

        assertThat(diagnose())
                .map(Problem::summary, Problem::affectsCalls)
                .containsExactly(tuple("cart gets no answer from tax.", false));
    }

    private void failToStart(String name) {
        start(name, InstanceStatus.STARTING);
        Member member = members.get(name);
        set(member.id(), MemberStatus.ALIVE, member.instances().get(0).withVersion("2.0"));
        pass(5);
        set(name, MemberStatus.DEAD, InstanceStatus.STARTING);
    }

    private List<ProblemKind> alarms() {
        return fullAlarms().stream().map(Alarm::kind).toList();
    }

    private List<Alarm> fullAlarms() {
        return Alarms.of(List.copyOf(members.values()), keeper.catalog(), history.observations());
    }

    private Map<String, Duration> outages(String... calledByThisNode) {
        return Alarms.outages(
                List.copyOf(members.values()), keeper.catalog(), history.observations(), List.of(calledByThisNode));
    }

    /** Ends a process, whose port then refuses the check. */
    private void kill(String name) {
        NodeId id = members.get(name).id();
        history.memberDeclaredDead(
                new Rumor.Dead(id, 1, members.get("shop-1").id(), 0, FailureEvidence.CONNECTION_REFUSED, null), true);
        set(name, MemberStatus.DEAD, InstanceStatus.UP);
        members.put(name, new Member(id, MemberStatus.DEAD, 1, Optional.empty()));
        CatalogSnapshot before = keeper.catalog();
        keeper = new CatalogKeeper();
        history.catalogChanged(before, keeper.update(List.copyOf(members.values()), nanos()));
    }

    /** Lets shop find no instance of tax for some time, until another one is up. */
    private void replaceAfter(int seconds, String successor) {
        miss("shop-1", "tax");
        pass(seconds);
        start(successor);
        miss("shop-1");
    }

    private void miss(String member, String... services) {
        announce(member, ProblemKind.MISSING_SERVICE, services);
    }

    private void announce(String member, ProblemKind kind, String... details) {
        announce(
                member,
                Stream.of(details).map(detail -> new NodeProblem(kind, detail)).toList());
    }

    private void announce(String member, List<NodeProblem> problems) {
        Member it = members.get(member);
        members.put(
                member,
                new Member(
                        it.id(),
                        it.status(),
                        1,
                        Optional.of(new NodeMetadata(2, new TreeMap<>(), it.instances(), problems))));
        history.memberChanged(it, members.get(member));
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
                List.copyOf(members.values()),
                keeper.catalog(),
                history.observations(),
                null,
                false,
                null,
                answering::contains);
    }

    private List<String> texts() {
        return diagnose().stream().map(Problem::text).toList();
    }
}
