package io.gossipdiscovery.spring.migration;

import static io.gossipdiscovery.model.InstanceStatus.DOWN;
import static io.gossipdiscovery.model.InstanceStatus.DRAINING;
import static io.gossipdiscovery.model.InstanceStatus.OUT_OF_SERVICE;
import static io.gossipdiscovery.model.InstanceStatus.STARTING;
import static io.gossipdiscovery.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/** Gossip knows machine N as 10.0.0.N, and the other registry knows it as host-N. */
@Tag("slow")
class InstanceListMergerTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private InstanceLifetimes seen = new InstanceLifetimes();
    private InstanceListMerger merge = new InstanceListMerger(seen, false);
    private List<Member> members = List.of();
    private long nowNanos;

    /** The result of each port check. */
    private Result port = Result.LOCAL_ERROR;

    @Test
    void eachInstanceIsListedOnceAndAsTheOtherRegistryDescribesIt() {
        gossip(member(2, "b", UP), member(3, null, UP));

        assertThat(hosts(their(1, null), their(2, "b"))).containsExactly("host-1", "host-2", "10.0.0.3");
    }

    @Test
    void ifGossipComesFirstItsDescriptionIsUsed() {
        merge = new InstanceListMerger(seen, true);
        gossip(member(2, "b", UP));

        assertThat(hosts(their(1, null), their(2, "b"))).containsExactly("host-1", "10.0.0.2");
    }

    @Test
    void withoutAnIdTheAddressShowsThatTwoInstancesAreOne() {
        gossip(member(1, null, UP), member(2, null, OUT_OF_SERVICE));

        assertThat(hosts(at("10.0.0.1", null), at("10.0.0.2", null))).containsExactly("10.0.0.1");
    }

    @Test
    void anInstanceThatGossipLeavesOutStaysOut() {
        for (InstanceStatus status : List.of(DRAINING, OUT_OF_SERVICE, DOWN)) {
            gossip(member(2, "b", status));

            assertThat(hosts(their(1, null), their(2, "b"))).as("%s", status).containsExactly("host-1");
        }
    }

    /** Its runner may never return, and it got calls before it had this library. */
    @Test
    void aStartingInstanceGetsCallsOnlyIfTheOtherRegistryListsIt() {
        gossip(member(1, "a", STARTING), member(2, "b", STARTING));

        assertThat(hosts(their(1, "a"))).containsExactly("host-1");
    }

    @Test
    void successorsKeepTheirCallsWhileTheOtherRegistryStandsStill() {
        gossip(member(1, "a", UP), member(2, "b", UP));
        gossip(member(3, "c", UP), member(2, "b", UP));

        nowNanos += Duration.ofHours(1).toNanos();
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactlyInAnyOrder("host-2", "10.0.0.3");

        gossip(member(3, "c", UP), member(4, "d", UP));
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactlyInAnyOrder("10.0.0.3", "10.0.0.4");
    }

    @Test
    void anInstanceThatHasEndedIsNeverPreferredToOneThatIsUpAlthoughTheOtherRegistryStandsStill() {
        gossip(member(1, "a", UP), member(2, "b", UP));
        gossip(member(3, "c", UP));

        for (int i = 0; i < 20; i++) {
            assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("10.0.0.3");
            nowNanos += Duration.ofMinutes(5).toNanos();
            gossip(member(3, "c", UP));
        }
    }

    /**
     * Instances start, drain and stop in a random order, and the other registry catches up only now and then. The
     * control is that registry's own list, of which a caller can use the instances that are still up.
     */
    @Test
    void howeverFarTheOtherRegistryLagsCallsGoOnlyToInstancesThatAreUp() {
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            seen = new InstanceLifetimes();
            merge = new InstanceListMerger(seen, true);
            nowNanos = 0;
            Map<Integer, InstanceStatus> machines = new TreeMap<>(Map.of(1, UP, 2, UP));
            List<Integer> listed = List.of(1, 2);
            int lastMachine = 2;
            for (int step = 0; step < 40; step++) {
                gossip(machines.entrySet().stream()
                        .map(it -> member(it.getKey(), "id-" + it.getKey(), it.getValue()))
                        .toArray(Member[]::new));
                List<Integer> up = machines.keySet().stream()
                        .filter(it -> machines.get(it) == UP)
                        .toList();
                if (random.nextInt(10) == 0) {
                    listed = up;
                }
                if (!up.isEmpty()) {
                    assertCallsReach(up, listed, "seed " + seed + ", step " + step);
                }

                nowNanos += random.nextInt(random.nextBoolean() ? 10 : 600) * SECOND;
                if (machines.size() <= random.nextInt(6)) {
                    machines.put(++lastMachine, random.nextBoolean() ? STARTING : UP);
                } else {
                    int machine = List.copyOf(machines.keySet()).get(random.nextInt(machines.size()));
                    switch (machines.remove(machine)) {
                        case STARTING -> machines.put(machine, UP);
                        case UP -> machines.compute(machine, (key, none) -> random.nextBoolean() ? DRAINING : null);
                        default -> {}
                    }
                }
            }
        }
    }

    /** Checks both the discovery client's list and the load balancer's first choice. */
    private void assertCallsReach(List<Integer> up, List<Integer> listed, String scenario) {
        ServiceInstance[] theirs =
                listed.stream().map(it -> at("10.0.0." + it, "id-" + it)).toArray(ServiceInstance[]::new);
        List<String> working = up.stream().map(it -> "10.0.0." + it).toList();
        List<String> control = Stream.of(theirs)
                .map(ServiceInstance::getHost)
                .filter(working::contains)
                .toList();
        List<Candidate<ServiceInstance>> candidates = candidates(theirs);
        Comparator<Candidate<?>> order = Comparator.<Candidate<?>, Priority>comparing(Candidate::priority)
                .thenComparing(Candidate::rank);
        List<String> firstChoice = candidates.stream()
                .filter(it -> order.compare(it, Collections.min(candidates, order)) == 0)
                .map(it -> it.instance().getHost())
                .toList();

        for (List<String> called : List.of(hosts(theirs), firstChoice)) {
            assertThat(called)
                    .as("%s: %s are up, and the other registry lists %s", scenario, up, listed)
                    .isNotEmpty()
                    .isSubsetOf(working)
                    .containsAll(control);
        }
    }

    @Test
    void afterARollbackTheOldVersionAtTheSameAddressGetsCalls() {
        gossip(member(1, "a", UP));
        gossip();

        assertThat(hosts(at("10.0.0.1", "a"))).containsExactly("10.0.0.1");
        assertThat(hosts(at("10.0.0.1", "a"), their(2, null))).containsExactly("host-2");
        assertThat(hosts(at("10.0.0.1", null), their(2, null))).containsExactlyInAnyOrder("10.0.0.1", "host-2");
    }

    @Test
    void afterARestartInPlaceTheNewProcessGetsCallsAtOnce() {
        gossip(member(1, "a", UP), member(2, "b", UP));
        hosts(their(1, "a"), their(2, "b"));
        nowNanos += Duration.ofHours(1).toNanos();
        gossip(member(1, "c", UP), member(2, "b", UP));

        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("10.0.0.1", "host-2");
    }

    /** With the other registry alone, it would get calls as soon as its port is open. */
    @Test
    void aProcessThatStartsAtAListedAddressIsALastResort() {
        gossip(member(1, "a", STARTING));

        assertThat(priorities(at("10.0.0.1", null))).containsExactly("10.0.0.1 LAST_RESORT");
        assertThat(hosts(at("10.0.0.1", null))).containsExactly("10.0.0.1");
        assertThat(hosts(at("10.0.0.1", null), their(2, null))).containsExactly("host-2");
    }

    /** Its seeds or its key may be wrong. */
    @Test
    void anInstanceThatNeverJoinsGetsCalls() {
        gossip(member(1, "a", UP));

        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactlyInAnyOrder("host-1", "host-2");
    }

    @Test
    void anInstanceThatHasOnlyLostItsGossipGetsCalls() {
        Member alive = member(2, "b", UP);
        gossip(member(1, "a", UP), alive);
        gossip(member(1, "a", UP), new Member(alive.id(), MemberStatus.DEAD, 1, alive.metadata(), false, true));

        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactlyInAnyOrder("host-1", "host-2");
    }

    @Test
    void anInstanceThatTheOtherRegistryTakesOutStaysOut() {
        nowNanos = Duration.ofMinutes(1).toNanos();
        gossip(member(1, "a", UP), member(2, "b", UP));

        hosts(their(1, "a"), their(2, "b"));

        assertThat(hosts(their(1, "a"))).containsExactly("host-1");
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("host-1", "host-2");
    }

    /** Its health check may fail there, or it may lack a tag. */
    @Test
    void aNewInstanceThatIsNotListedOnlyTakesThePlaceOfOneThatEnds() {
        gossip(member(1, "a", UP), member(2, "b", UP));
        nowNanos = Duration.ofMinutes(1).toNanos();
        gossip(member(1, "a", UP), member(2, "b", UP), member(3, "c", UP), member(4, "d", UP));
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("host-1", "host-2");

        gossip(member(1, "a", UP), member(2, "b", DRAINING), member(3, "c", UP), member(4, "d", UP));
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("host-1", "10.0.0.3");

        gossip(member(3, "c", UP), member(4, "d", UP));
        assertThat(hosts(their(1, "a"), their(2, "b"))).containsExactly("10.0.0.3", "10.0.0.4");
    }

    @Test
    void afterTheFirstStepInPlaceTheInstanceIsListedOnce() {
        nowNanos = Duration.ofMinutes(1).toNanos();
        gossip(member(1, "a", UP));

        assertThat(hosts(their(1, null))).containsExactly("host-1");
    }

    @Test
    void anInstanceThatWasTakenOutStaysOutWhenTheOthersHaveMigrated() {
        gossip(member(1, "a", UP), member(2, "b", UP));
        hosts(their(1, "a"));
        gossip(member(2, "b", UP), member(3, null, UP));

        assertThat(hosts()).containsExactly("10.0.0.3");
    }

    @Test
    void afterARollbackOfTheOnlyInstanceCallsTryItsAddress() {
        gossip(member(1, "a", UP));
        gossip();

        assertThat(priorities(their(1, "a"))).containsExactly("host-1 LAST_RESORT");
    }

    @Test
    void aDrainingInstanceKeepsTheDescriptionOfTheOtherRegistry() {
        gossip(member(1, "a", UP), member(2, "b", InstanceStatus.DRAINING));

        assertThat(priorities(their(1, "a"), their(2, "b"))).containsExactly("host-1 HEALTHY", "host-2 LAST_RESORT");
    }

    @Test
    void aNewInstanceThatIsNotListedStandsBy() {
        nowNanos = InstanceLifetimes.NEW_NANOS;
        gossip(member(2, "b", UP));

        assertThat(priorities(their(1, null))).containsExactly("host-1 HEALTHY", "10.0.0.2 STANDBY");
    }

    @Test
    void anInstanceThatIsOutOfServiceInTheOtherRegistryHasNoPriority() {
        gossip(member(1, "a", UP), member(2, "b", UP), member(3, "c", UP));
        assertThat(priorities(their(1, "a"), their(2, "b"))).containsExactly("host-1 HEALTHY", "host-2 HEALTHY");

        assertThat(priorities(their(1, "a"))).containsExactly("host-1 HEALTHY");
    }

    @Test
    void theLastInstanceCanBeTakenOutToo() {
        gossip(member(1, "a", UP));
        hosts(their(1, "a"));

        assertThat(hosts()).isEmpty();
        assertThat(hosts((ServiceInstance[]) null)).isEmpty();
        assertThat(hosts(their(1, "a"))).containsExactly("host-1");
    }

    @Test
    void aCallerThatStartsLaterLeavesItOutToo() {
        gossip(member(1, "a", UP), member(2, "b", UP));

        assertThat(hosts(their(1, "a"))).containsExactly("host-1");
    }

    @Test
    void ifTheOtherRegistryKnowsNothingOrFailsGossipDecides() {
        gossip(member(1, "a", UP), member(2, "b", UP));

        assertThat(hosts()).containsExactly("10.0.0.1", "10.0.0.2");
        hosts(their(1, "a"), their(2, "b"));
        assertThat(hosts((ServiceInstance[]) null)).containsExactly("10.0.0.1", "10.0.0.2");
    }

    @ParameterizedTest
    @CsvSource({"SUSPECT, STALLED", "SUSPECT, NO_REPLY", "DEAD, NO_REPLY"})
    void aSilentInstanceYieldsToThoseOfTheOtherRegistry(MemberStatus node, Result check) {
        Member silent = member(2, "b", UP);
        gossip(new Member(silent.id(), node, 1, silent.metadata()));
        port = check;

        assertThat(hosts(their(2, "b"))).containsExactly("host-2");
        assertThat(hosts(their(1, null), their(2, "b"))).containsExactly("host-1");
        assertThat(priorities(their(1, null), their(2, "b"))).containsExactly("host-1 HEALTHY", "host-2 LAST_RESORT");
    }

    @ParameterizedTest
    @EnumSource(names = {"SUSPECT", "DEAD"})
    void anInstanceThatHasLostOnlyGossipKeepsItsShare(MemberStatus node) {
        Member lost = member(2, "b", UP);
        gossip(new Member(lost.id(), node, 1, lost.metadata()));
        port = Result.ACCEPTED;

        assertThat(hosts(their(1, null), their(2, "b"))).containsExactly("host-1", "host-2");
    }

    @ParameterizedTest
    @CsvSource({"host-2, b", "10.0.0.2, b", "10.0.0.2,"})
    void anAddressThatGossipListsForAnotherServiceIsNeverCalled(String host, String id) {
        gossip(member(2, "b", UP));
        gossip();
        assertThat(hosts(at(host, id))).containsExactly(host);

        gossip(member("billing", 2, "c", InstanceStatus.STARTING));

        assertThat(hosts(at(host, id))).isEmpty();
        assertThat(priorities(their(1, null), at(host, id))).containsExactly("host-1 HEALTHY");
    }

    @Test
    void aNewInstanceReplacesOneWhoseAddressAnotherServiceHasTaken() {
        gossip(member(2, "b", UP));
        nowNanos += 60 * SECOND;
        gossip(member("billing", 2, null, UP), member(3, "c", UP));

        assertThat(hosts(their(1, null), their(2, "b"))).containsExactly("host-1", "10.0.0.3");
    }

    @Test
    void aProcessMayHaveAnotherNameInGossip() {
        gossip(member("billing", 2, "b", UP));

        assertThat(hosts(at("10.0.0.2", "b"))).containsExactly("10.0.0.2");
    }

    @Test
    void aDeadMemberHoldsNoAddress() {
        Member dead = member("billing", 2, "c", UP);
        gossip(new Member(dead.id(), MemberStatus.DEAD, 1, dead.metadata()));

        assertThat(hosts(at("10.0.0.2", null))).containsExactly("10.0.0.2");
    }

    private void gossip(Member... now) {
        members = List.of(now);
        seen.update(members, 0, nowNanos);
    }

    /** Returns the catalog of a node that has seen all members alive before. */
    private CatalogSnapshot catalog() {
        List<Member> alive = members.stream()
                .map(it -> new Member(it.id(), MemberStatus.ALIVE, 1, it.metadata()))
                .toList();
        CatalogKeeper keeper = new CatalogKeeper();
        keeper.update(alive, 0);
        keeper.update(members, 0).select("stock"); // a suspect is checked only after a lookup
        keeper.advance(SECOND).forEach(it -> keeper.checked(it, port, SECOND));
        keeper.advance(SECOND);
        return keeper.catalog();
    }

    private List<String> priorities(ServiceInstance... theirs) {
        return candidates(theirs).stream()
                .map(it -> it.instance().getHost() + " " + it.priority())
                .toList();
    }

    private List<Candidate<ServiceInstance>> candidates(ServiceInstance... theirs) {
        InstanceMatcher index = new InstanceMatcher(Router.create().select(catalog(), "stock"));
        return merge.candidates("STOCK", index, List.of(theirs), nowNanos);
    }

    private List<String> hosts(ServiceInstance... theirs) {
        InstanceMatcher index = new InstanceMatcher(Router.create().select(catalog(), "stock"));
        return merge.of("STOCK", index, theirs == null ? null : List.of(theirs), nowNanos).stream()
                .map(ServiceInstance::getHost)
                .toList();
    }

    private static Member member(int machine, String id, InstanceStatus status) {
        return member("stock", machine, id, status);
    }

    private static Member member(String service, int machine, String id, InstanceStatus status) {
        String host = "10.0.0." + machine;
        Instance instance = Instance.of(service, service + "-" + machine, host, 80)
                .withStatus(status)
                .withMetadata(metadata(id));
        return new Member(
                new NodeId(Address.of(host, 7946), 1),
                MemberStatus.ALIVE,
                1,
                Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(instance))));
    }

    private static ServiceInstance their(int machine, String id) {
        return at("host-" + machine, id);
    }

    private static ServiceInstance at(String host, String id) {
        return new DefaultServiceInstance(host, "STOCK", host, 80, false, metadata(id));
    }

    private static Map<String, String> metadata(String id) {
        return id == null ? Map.of() : Map.of(RegistryMerger.ID_KEY, id);
    }
}
