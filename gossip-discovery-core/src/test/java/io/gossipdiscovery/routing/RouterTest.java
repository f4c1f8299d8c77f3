package io.gossipdiscovery.routing;

import static io.gossipdiscovery.routing.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.routing.ConnectionFailure.TIMED_OUT;
import static io.gossipdiscovery.routing.ConnectionFailure.UNKNOWN_HOST;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.MemberCatalog;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.Route.Reason;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Tests which instances get calls. Each instance has a number. */
class RouterTest {
    private static final Duration FIRST = Duration.ofSeconds(5);

    private final Map<Integer, Member> members = new TreeMap<>();
    private List<Member> listed = List.of();
    private MemberCatalog catalog = MemberCatalog.EMPTY;
    private CallHistory history = new CallHistory(FIRST);
    private Router router = Router.create().withCallHistory(history);
    private long generation = 1;

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    private long now = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    @Test
    void eachGroupIsCalledOnlyIfAllBetterOnesAreEmpty() {
        add("up", "suspect", "draining", "up", "lost", "up", "down");
        history.avoid(target(3), now);
        fail(5, REFUSED);
        assertThat(route().leftOut().values())
                .containsExactly(
                        Reason.SUSPECT,
                        Reason.DRAINING,
                        Reason.CALL_FAILED,
                        Reason.EJECTED,
                        Reason.NOT_UP,
                        Reason.LOST);

        for (int best = 0; best <= 5; best++) {
            assertThat(called()).containsExactly(best);
            assertThat(route().isFallback()).isEqualTo(best > 0);
            set(best, "dead");
        }
        assertThat(called()).isEmpty();
    }

    @Test
    void filtersComeFirstAndAllMustAccept() {
        add("up", "up", "suspect");
        router =
                router.withFilter(it -> !it.id().equals("0"))
                        .withFilter(it -> !it.id().equals("1"));

        assertThat(called()).containsExactly(2);
        assertThat(route().leftOut().values()).containsExactly(Reason.FILTERED, Reason.FILTERED);
    }

    @Test
    void filtersAreAskedOnceUntilAnInstanceChanges() {
        AtomicInteger asked = new AtomicInteger();
        router = router.withFilter(it -> asked.incrementAndGet() > 1);
        add("up", "up", "up");
        Route before = route();

        assertThat(router.route(catalog, "CART", now)).isSameAs(before);
        fail(1, REFUSED);
        assertThat(called()).containsExactly(2);
        assertThat(asked).hasValue(3);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 0, 1",
        "5, 5, 0, 5",
        "4, 3, 1, 4",
        "4, 3, 2, 9",
        "1, 9, 0, 10",
        "1, 0, 2, 3"
    })
    void penaltiesTogetherNeverTakeMoreThanHalf(
            int healthy, int flapping, int ejected, int called) {
        for (int i = 0; i < healthy + flapping + ejected; i++) {
            set(i, i < flapping ? "flapping" : "up");
        }
        for (int i = flapping; i < flapping + ejected; i++) {
            fail(i, REFUSED);
            history.connected(target(i));
        }

        assertThat(called()).hasSize(called);
    }

    @Test
    void instancesThatCannotBeCalledDoNotCountAsTheOtherHalf() {
        add("up", "flapping", "flapping", "down", "suspect", "up");
        fail(5, REFUSED);

        assertThat(called()).containsExactly(0, 1, 2);
    }

    @Test
    void ejectedInstancesAreCheckedOnceASecondAndOnlyIfTheyAreNeeded() {
        add("up", "up", "up");
        fail(0, REFUSED);
        pass(Duration.ofSeconds(1));
        assertThat(history.startChecks(route(), now)).isEmpty();

        fail(1, REFUSED);

        assertThat(history.startChecks(route(), now)).containsExactly(entry(0));
        assertThat(history.startChecks(route(), now)).isEmpty();
    }

    @Test
    void callsDecideAboutLostInstances() {
        add("lost", "lost");
        fail(0, REFUSED);
        fail(1, TIMED_OUT);
        assertThat(called()).isEmpty();

        pass(FIRST);

        assertThat(called()).containsExactly(1);
    }

    @Test
    void eachFurtherFailureDoublesTheTimeUpToAMinute() {
        add("up", "up");
        for (int seconds : new int[] {5, 10, 20, 40, 60, 60}) {
            Duration time = Duration.ofSeconds(seconds);
            assertThat(fail(0, REFUSED)).isEqualTo(time);
            pass(time.minusNanos(1));
            assertThat(fail(0, REFUSED)).as("it is ejected already").isZero();
            assertThat(called()).containsExactly(1);
            pass(Duration.ofNanos(1));
            assertThat(called()).containsExactly(0, 1);
        }
    }

    @Test
    void aSuccessfulCallOrANewProcessEndsTheEjectionAndResetsTheTime() {
        add("up", "up", "up");
        fail(0, REFUSED);
        fail(1, REFUSED);

        history.succeeded(target(0), now);
        generation++;
        set(1, "up");

        assertThat(called()).containsExactly(0, 1, 2);
        assertThat(fail(0, REFUSED)).isEqualTo(FIRST);
        assertThat(fail(1, REFUSED)).isEqualTo(FIRST);
    }

    @Test
    void afterAFaultOfTheCallerTheFirstInstanceThatAnswersDoesNotGetAllCalls() {
        add("up", "up", "up");
        fail(0, UNKNOWN_HOST);
        fail(1, UNKNOWN_HOST);
        fail(2, REFUSED);
        assertThat(called()).hasSize(3);

        history.succeeded(target(0), now);

        assertThat(called()).containsExactly(0, 1);
    }

    @Test
    void anInstanceIsAvoidedUntilAllWhoAvoidItHaveFinished() {
        add("up", "up");
        Subscription one = history.avoid(target(0), now);
        Subscription other = history.avoid(target(0), now);

        one.close();
        one.close();
        assertThat(called()).containsExactly(1);
        other.close();
        assertThat(called()).containsExactly(0, 1);
    }

    @Test
    void aTimeOfZeroEjectsNothing() {
        history = new CallHistory(Duration.ZERO);
        router = Router.create().withCallHistory(history);
        add("up", "up");

        assertThat(fail(0, REFUSED)).isZero();
        assertThat(called()).containsExactly(0, 1);
    }

    @Test
    void theLastSuccessfulCallIsKnown() {
        long before = now;
        pass(Duration.ofNanos(1));
        history.succeeded(target(0), now);

        assertThat(history.hasAnsweredSince(target(0), before)).isTrue();
        assertThat(history.hasAnsweredSince(target(0), now)).isFalse();
        assertThat(history.hasAnsweredSince(target(1), before)).isFalse();
    }

    @Test
    void theInstancesThatWereCalledLongestAgoAreForgottenFirst() {
        add("up", "up", "up");
        fail(0, REFUSED);
        for (int i = 3; i <= CallHistory.MAX_INSTANCES; i++) {
            history.succeeded(target(i), ++now);
        }
        fail(1, REFUSED);
        assertThat(called()).containsExactly(2);

        history.succeeded(target(2), ++now);

        assertThat(called()).containsExactly(0, 2);
    }

    @Test
    void instancesOfAnotherRegistryAreRecognisedByServiceAndAddress() {
        add("up");
        fail(0, REFUSED);
        Target same = new Target("CART", "[::1]", 8000);
        Target other = new Target("stock", "::1", 8000);

        assertThat(history.withoutFailing(List.of(same, other), Function.identity(), now))
                .containsExactly(other);
        assertThat(history.withoutFailing(List.of(same), Function.identity(), now))
                .containsExactly(same);
    }

    private void add(String... states) {
        for (String state : states) {
            set(members.size(), state);
        }
    }

    private void set(int number, String state) {
        Instance instance =
                switch (state) {
                    case "draining" -> cart(number).withStatus(InstanceStatus.DRAINING);
                    case "down" -> cart(number).withStatus(InstanceStatus.DOWN);
                    default -> cart(number);
                };
        MemberStatus status =
                switch (state) {
                    case "suspect" -> MemberStatus.SUSPECT;
                    case "lost", "dead" -> MemberStatus.DEAD;
                    default -> MemberStatus.ALIVE;
                };
        members.put(
                number,
                new Member(
                        new NodeId(Address.v4(0x0a000001 + number, 7946), generation),
                        status,
                        1,
                        Optional.of(NodeMetadata.first(Map.of()).next(List.of(instance))),
                        state.equals("flapping"),
                        state.equals("suspect"),
                        state.equals("lost")));
        List<Member> latest = new ArrayList<>(members.values());
        catalog = catalog.next(listed, latest);
        listed = latest;
    }

    private Duration fail(int number, ConnectionFailure failure) {
        return history.failed(entry(number), failure, now);
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private Route route() {
        return router.route(catalog, "cart", now);
    }

    private List<Integer> called() {
        return route().instances().stream().map(it -> Integer.valueOf(it.id())).toList();
    }

    private CatalogEntry entry(int number) {
        Member member = members.get(number);
        return new CatalogEntry(member.id(), member.status(), false, cart(number));
    }

    private static Target target(int number) {
        return Target.of(cart(number));
    }

    private static Instance cart(int number) {
        return Instance.of("cart", "" + number, "::1", 8000 + number);
    }
}
