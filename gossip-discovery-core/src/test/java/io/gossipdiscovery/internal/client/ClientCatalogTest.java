package io.gossipdiscovery.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.UnconfirmedInstances;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate.Bucket;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each machine has a number, and runs one instance. A new generation stands for a restart. */
class ClientCatalogTest {
    private static final Seed OLD = new Seed(node(1, 1), true, false);
    private static final Seed RESTARTED = new Seed(node(1, 2), false, true);

    private static final Seed CUT_OFF = new Seed(OLD.id, false, false);

    private final List<ServiceCalls<Target>> balancers = Stream.of("even", "odd")
            .map(name -> new ServiceCalls<Target>(name, it -> it, any -> "", Rules.DEFAULT, () -> 0.5))
            .toList();
    private final CalledServices calls = new CalledServices(List.copyOf(balancers), nanos -> {});

    /** How the client's own connections to some machines end. The others accept them. */
    private final Map<Integer, Result> ports = new HashMap<>();

    private final ClientCatalog client = new ClientCatalog(calls, it -> ports.getOrDefault(it.port(), Result.ACCEPTED));
    private final Map<Integer, UnaryOperator<CatalogEntry>> changes = new HashMap<>();
    private final List<NodeId> lost = new ArrayList<>();
    private long nowNanos;

    private record Seed(NodeId id, boolean hasPeer, boolean isNew) {}

    @Test
    void theCopyFollowsAnySeriesOfSettledSeeds() {
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            int[] machines = random.ints(random.nextInt(150), 1, 250).distinct().toArray();

            assertThat(answer(new Seed(node(1 + random.nextInt(3), 1), true, false), machines))
                    .isTrue();

            assertThat(listed()).as("seed %d", seed).containsExactlyInAnyOrder(machines);
        }
    }

    @Test
    void aServiceThatHasNotChangedKeepsItsListAndIsNotReportedAsChanged() {
        answer(OLD, 2, 3, 4);
        CatalogSnapshot before = client.catalog();

        answer(OLD, 2, 3, 4);
        assertThat(client.catalog()).isSameAs(before);
        answer(OLD, 2, 4);

        assertThat(client.catalog().all("even")).isSameAs(before.all("even"));
        assertThat(client.catalog().changedSince(before)).containsExactly("odd");
        assertThat(client.catalog().services()).containsExactly("Even");
    }

    @Test
    void anAnswerCostsInProportionToItsChangedBuckets() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Integer, List<CatalogEntry>> all = IntStream.range(0, 6400)
                .mapToObj(it -> new CatalogEntry(
                        new NodeId(Address.v4(0x0a000000 + it, 7946), 1),
                        Instance.of("service-" + it / 4, "id-" + it, "host", 80 + it),
                        InstanceState.UP,
                        true,
                        false,
                        false))
                .collect(Collectors.groupingBy(Bucket::indexOf));
        List<Bucket> whole = all.entrySet().stream()
                .map(it -> Bucket.of(it.getKey(), it.getValue()))
                .toList();
        Bucket first = whole.get(0);
        List<Bucket> change = List.of(Bucket.of(
                first.index(), first.entries().subList(1, first.entries().size())));

        long[] bytes = Stream.of(whole, change, List.of(first))
                .mapToLong(changed -> {
                    long before = threads.getCurrentThreadAllocatedBytes();
                    client.apply(new CatalogUpdate(OLD.id, true, false, Duration.ZERO, changed, lost), nowNanos);
                    return threads.getCurrentThreadAllocatedBytes() - before;
                })
                .toArray();

        assertThat(listed()).hasSize(6400);
        assertThat(bytes[2]).isLessThan(bytes[0] / 50);
    }

    @Test
    void aRestartedSeedOnlyAddsInstancesUntilItHasJoinedAKnownMember() {
        answer(OLD, 2, 3);

        client.noSeedAnswered();
        assertThat(answer(RESTARTED)).isFalse();
        assertThat(called()).containsExactlyInAnyOrder(2, 3);
        assertThat(client.problem()).get().asString().contains("has not joined the known members");
        assertThat(answer(new Seed(RESTARTED.id, true, true), 9)).isFalse();
        assertThat(called()).containsExactlyInAnyOrder(2, 3, 9);

        assertThat(answer(new Seed(RESTARTED.id, true, true), 2, 9)).isTrue();
        assertThat(listed()).containsExactlyInAnyOrder(2, 9);
    }

    @Test
    void besideASeedThatStaysAloneOnlyTheClientsOwnEvidenceEndsAnInstance() {
        answer(OLD, 2, 3, 5, 7);
        client.noSeedAnswered();
        ports.putAll(Map.of(5, Result.REFUSED, 7, Result.NO_REPLY));

        answer(RESTARTED, 9);
        answer(RESTARTED, 9); // the checks of one answer end at a silent port
        assertThat(called()).containsExactlyInAnyOrder(2, 3, 9);
        nowNanos += TimeUnit.HOURS.toNanos(1);
        answer(RESTARTED, 9);

        assertThat(listed()).containsExactlyInAnyOrder(2, 3, 9);
    }

    @Test
    void aSeedThatIsCutOffTakesAwayNoInstanceAndIsReported() {
        answer(OLD, 1, 3, 5);
        doubt(3, InstanceState.UNREACHABLE);
        lost.add(node(5, 1));

        answer(CUT_OFF, 1, 3);
        nowNanos += TimeUnit.HOURS.toNanos(1);
        answer(CUT_OFF, 1, 3);

        assertThat(called()).containsExactlyInAnyOrder(1, 3, 5);
        assertThat(client.problem()).get().asString().contains("10.0.0.1:7946 is cut off");
    }

    @Test
    void whileTheSeedIsCutOffAnotherProgramAtThePortOfAKilledInstanceGetsNoCalls() {
        answer(OLD, 1, 3);
        doubt(3, InstanceState.UNREACHABLE);
        answer(CUT_OFF, 1, 3);

        ports.put(3, Result.REFUSED);
        start(3).end(ConnectionFailure.REFUSED, nowNanos);
        answer(CUT_OFF, 1, 3);
        ports.clear();
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        answer(CUT_OFF, 1, 3);

        assertThat(called()).containsExactly(1);
    }

    @Test
    void aNewProcessAtAnAddressIsNotBlamedForTheSilenceOfTheOldOne() {
        answer(OLD, 1, 3);
        start(3).end(ConnectionFailure.REFUSED, nowNanos);
        assertThat(balancers.get(1).isFailing(target(3), nowNanos)).isTrue();

        changes.put(3, it -> new CatalogEntry(node(3, 2), it.instance(), InstanceState.UP, true, false, false));
        answer(OLD, 1, 3);

        assertThat(balancers.get(1).isFailing(target(3), nowNanos)).isFalse();
    }

    @Test
    void aSeedThatIsCutOffLiftsNoRestriction() {
        changes.put(
                3,
                it -> new CatalogEntry(
                        it.node(),
                        it.instance().withStatus(InstanceStatus.OUT_OF_SERVICE),
                        InstanceState.OUT_OF_SERVICE,
                        true,
                        false,
                        false));
        answer(OLD, 1, 3);
        client.noSeedAnswered();
        doubt(3, InstanceState.DEAD);

        answer(new Seed(node(7, 1), false, false), 3, 7);

        assertThat(called()).containsExactlyInAnyOrder(1, 7);
    }

    @Test
    void anInstanceThatASeedWithPeersDoubtsKeepsItsCallsOnlyWhileItAnswersThem() {
        answer(OLD, 1, 3, 5);
        doubt(3, InstanceState.SUSPECT);
        doubt(5, InstanceState.SUSPECT);
        start(3).end(Outcome.ofHttpStatus(200), nowNanos);

        answer(OLD, 1, 3, 5);
        assertThat(called()).containsExactlyInAnyOrder(1, 3);

        start(3);
        nowNanos += TimeUnit.MILLISECONDS.toNanos(500);
        answer(OLD, 1, 3, 5);
        assertThat(called()).containsExactly(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCEPTED", "REFUSED"})
    void aPortThatRefusesTheSeedEndsAnInstanceOnlyIfItRefusesTheClientToo(Result own) {
        answer(OLD, 1, 2);
        ports.put(2, own);
        int[] expected = own == Result.REFUSED ? new int[] {1} : new int[] {1, 2};

        doubt(2, InstanceState.REFUSING_CONNECTIONS);
        answer(OLD, 1, 2);
        assertThat(called()).containsExactlyInAnyOrder(expected);
        answer(OLD, 1);
        assertThat(listed()).containsExactlyInAnyOrder(expected);

        nowNanos += UnconfirmedInstances.EXPIRY.toNanos();
        answer(OLD, 1);
        assertThat(listed()).containsExactly(1);
    }

    @Test
    void aPortThatComesBackWithoutItsNodeDoesNotKeepTheInstanceListed() {
        answer(OLD, 1, 2);
        ports.put(2, Result.NO_REPLY);
        lost.add(node(2, 1));
        answer(OLD, 1);
        ports.clear();

        for (int second = 0; second < 90; second++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            start(2).end(Outcome.ofHttpStatus(404), nowNanos);
            answer(OLD, 1);
        }

        assertThat(listed()).containsExactly(1);
    }

    @Test
    void anInstanceThatAYoungSeedLacksGoesIfItsAddressHasANewProcess() {
        answer(OLD, 2, 3, 5);
        client.noSeedAnswered();
        // Another service has the port of 2, and another node the gossip port of 3.
        changes.put(
                7,
                it -> new CatalogEntry(
                        it.node(), Instance.of("other", "other", "10.0.0.2", 2), InstanceState.UP, true, false, false));
        changes.put(9, it -> new CatalogEntry(node(3, 2), it.instance(), InstanceState.UP, true, false, false));

        answer(new Seed(RESTARTED.id, true, true), 7, 9);

        assertThat(client.catalog().services()).containsExactly("Odd", "other");
        assertThat(called()).containsExactlyInAnyOrder(2, 5, 9);
    }

    @Test
    void anInstanceThatAYoungSeedLacksLosesItsCallsWhileItLeavesThemUnanswered() {
        answer(OLD, 3, 5);
        client.noSeedAnswered();
        Seed young = new Seed(RESTARTED.id, true, true);
        start(3);
        nowNanos += TimeUnit.SECONDS.toNanos(1);

        answer(young, 9);
        assertThat(called()).containsExactlyInAnyOrder(5, 9);

        start(3).end(Outcome.ofHttpStatus(200), nowNanos);
        answer(young, 9);
        assertThat(called()).containsExactlyInAnyOrder(3, 5, 9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSeedWithPeersWinsOverALonelyOneAndTheListDoesNotAlternate(boolean isNew) {
        Seed lonely = new Seed(node(7, 1), false, false);
        Seed joined = new Seed(OLD.id, true, isNew);
        answer(lonely, 7);
        answer(joined, 1, 2);
        CatalogSnapshot first = client.catalog();

        for (int i = 0; i < 60; i++) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(500);
            answer(lonely, 7);
            assertThat(client.catalog()).isSameAs(first);
            answer(joined, 1, 2);
        }
        assertThat(listed()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aLonelySeedBehindALoadBalancerIsNeverBelievedWhileAnotherOneAnswers() {
        for (int i = 0; i < 10; i++) {
            assertThat(answer(OLD, 2, 3)).isTrue();
            assertThat(answer(new Seed(node(7, 1), false, false))).isFalse();
            assertThat(listed()).containsExactlyInAnyOrder(2, 3);
            nowNanos += TimeUnit.SECONDS.toNanos(30);
        }
    }

    @Test
    void theInstanceOfASeedThatHasDrainedGoesAlthoughTheOtherSeedIsNowAlone() {
        changes.put(
                1,
                it -> new CatalogEntry(
                        it.node(),
                        it.instance().withStatus(InstanceStatus.DRAINING),
                        InstanceState.DRAINING,
                        true,
                        false,
                        false));
        answer(OLD, 1, 2);

        client.noSeedAnswered();
        answer(new Seed(node(2, 1), false, false), 2);

        assertThat(listed()).containsExactly(2);
        assertThat(client.problem()).isEmpty();
    }

    @Test
    void theUsualSeedIsStillBelievedWhenItsLastPeerHasLeft() {
        answer(OLD, 1, 2);

        answer(CUT_OFF, 1);

        assertThat(listed()).containsExactly(1);
        assertThat(client.problem()).isEmpty();
    }

    private boolean answer(Seed seed, int... machines) {
        List<CatalogEntry> entries = IntStream.of(machines)
                .sorted()
                .mapToObj(
                        it -> changes.getOrDefault(it, UnaryOperator.identity()).apply(entry(it)))
                .toList();
        List<Long> hashes = client.request().hashes();
        List<Bucket> changed = IntStream.range(0, CatalogUpdate.BUCKETS)
                .mapToObj(i -> Bucket.of(
                        i,
                        entries.stream().filter(it -> Bucket.indexOf(it) == i).toList()))
                .filter(it -> it.hash() != hashes.get(it.index()))
                .toList();
        return client.apply(
                        new CatalogUpdate(seed.id, seed.hasPeer, seed.isNew, Duration.ZERO, changed, lost), nowNanos)
                && client.isTrusted();
    }

    private void doubt(int machine, InstanceState state) {
        changes.put(
                machine,
                it -> new CatalogEntry(it.node(), it.instance(), state, state == InstanceState.SUSPECT, false, false));
    }

    private Call<Target> start(int number) {
        return balancers.get(number % 2).start(target(number), Call.Listener.NONE, nowNanos);
    }

    private static Target target(int machine) {
        return Target.of(entry(machine).instance());
    }

    private int[] called() {
        return client.catalog().services().stream()
                .flatMap(it -> client.catalog().select(it).instances().stream())
                .mapToInt(Instance::port)
                .toArray();
    }

    private int[] listed() {
        return client.catalog().services().stream()
                .flatMap(it -> client.catalog().all(it).stream())
                .mapToInt(it -> it.instance().port())
                .toArray();
    }

    private static CatalogEntry entry(int machine) {
        Instance instance =
                Instance.of(machine % 2 == 0 ? "Even" : "Odd", "id-" + machine, "10.0.0." + machine, machine);
        return new CatalogEntry(node(machine, 1), instance, InstanceState.UP, true, false, false);
    }

    private static NodeId node(int machine, int generation) {
        return new NodeId(Address.of("10.0.0." + machine, 7946), generation);
    }
}
