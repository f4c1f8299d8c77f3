package io.gossipdiscovery.internal.calls.balancer;

import static io.gossipdiscovery.internal.catalog.Sites.imports;
import static io.gossipdiscovery.internal.catalog.Sites.link;
import static io.gossipdiscovery.model.SiteLink.State.DISCONNECTED;
import static io.gossipdiscovery.model.SiteLink.State.LINKED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.calls.NamedBalancer;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.Sites;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.SiteLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {
    private static final long MILLI = 1_000_000;
    private static final int LINK_NODE = 2;
    private static final int LOCAL_NODE = 3;

    private final Sites eu = new Sites(1);
    private final Router router = Router.create();
    private final Balancer<Instance> balancer =
            new Balancer<>(Target::of, new Random(1)::nextDouble, Balancer.DEFAULT_EJECTION_TIME, true);
    private long now;

    private final CatalogKeeper node = new CatalogKeeper();

    FailoverTest() {
        node.callers().add(new NamedBalancer("orders", balancer));
    }

    @Test
    void oneLocalInstanceIsEnough() {
        linkBoth(LINKED, LINKED);
        eu.run(LOCAL_NODE, local(1));

        assertThat(hosts()).containsExactly("eu-1");
        assertThat(select().failover()).isEmpty();
        assertThat(select().leftOut()).isEmpty();
        assertThat(select().remoteLeftOut().values()).hasSize(4).containsOnly(InstanceState.STANDBY);
    }

    @Test
    void withoutLocalInstancesTheFirstLinkedSiteGetsAllCalls() {
        linkBoth(LINKED, LINKED);
        assertThat(hosts()).containsExactlyInAnyOrder("us-1", "us-2");
        assertThat(select().instances()).allMatch(it -> it.service().equals("orders"));
        assertThat(select().failover().orElseThrow().text()).isEqualTo("none here, all calls go to us");
        assertThat(select().isLastResort()).isFalse();
        assertThat(router.withoutFailover().select(eu.catalog(), "orders").entries())
                .isEmpty();
        assertThat(router.select(eu.catalog(), "orders--eu").entries()).isEmpty();

        linkBoth(DISCONNECTED, LINKED);
        assertThat(hosts()).containsExactlyInAnyOrder("ap-1", "ap-2");
        assertThat(select().remoteLeftOut().values()).containsOnly(InstanceState.SITE_DISCONNECTED);

        linkBoth(DISCONNECTED, DISCONNECTED);
        assertThat(hosts()).containsExactlyInAnyOrder("us-1", "us-2");
        assertThat(select().isLastResort()).isTrue();
    }

    @Test
    void aLinkedSiteIsBetterThanALocalLastResortAndADisconnectedOneIsWorse() {
        List<Runnable> faults = List.of(
                () -> eu.setStatus(LOCAL_NODE, MemberStatus.SUSPECT),
                () -> eu.run(LOCAL_NODE, local(1).withStatus(InstanceStatus.DRAINING)));
        for (Runnable fault : faults) {
            eu.run(LOCAL_NODE, local(1));
            fault.run();

            linkBoth(LINKED, LINKED);
            assertThat(hosts()).containsExactlyInAnyOrder("us-1", "us-2");
            linkBoth(DISCONNECTED, DISCONNECTED);
            assertThat(hosts()).containsExactly("eu-1");
        }
    }

    @Test
    void callsFailOverWhenTheLastLocalInstanceIsEjectedAndFailBackAfterACheck() {
        linkBoth(LINKED, LINKED);
        eu.run(LOCAL_NODE, local(1));

        refuse("eu");
        assertThat(calledHosts()).containsOnly("us-1", "us-2");
        assertThat(explained().leftOut().values()).containsExactly(InstanceState.EJECTED);

        now += 1000 * MILLI;
        check(host -> false);
        now += 20_000 * MILLI;
        assertThat(calledHosts()).containsOnly("eu-1");
    }

    @Test
    void aSiteThatThisCallerCannotReachIsSkipped() {
        linkBoth(LINKED, LINKED);

        refuse("us");
        assertThat(calledHosts()).containsOnly("ap-1", "ap-2");

        refuse("ap");
        assertThat(explained().instances()).extracting(Instance::host).containsOnly("us-1", "us-2");
        assertThat(explained().isLastResort()).isTrue();
    }

    @Test
    void anEjectedRemoteInstanceGetsNoCallsUntilACheckSucceeds() {
        linkBoth(LINKED, LINKED);
        refuse("us");

        now += 120_000 * MILLI;
        assertThat(calledHosts()).containsOnly("ap-1", "ap-2");

        check(host -> false);
        now += 20_000 * MILLI;
        assertThat(calledHosts()).containsOnly("us-1", "us-2");
    }

    @Test
    void theSelectionShowsAFailoverThatErrorsHaveCaused() {
        linkBoth(LINKED, LINKED);
        eu.run(LOCAL_NODE, local(1));

        call(50, host -> 5, host -> host.startsWith("eu"));

        assertThat(explained().leftOut().values()).containsExactly(InstanceState.FAILING);
        assertThat(explained().failover().orElseThrow().shares()).isEqualTo(Map.of("us", 1.0));
    }

    @Test
    void aFilterAlsoHoldsForOtherSites() {
        linkBoth(LINKED, LINKED);
        Router filtered = router.withFilter(it -> !it.host().startsWith("us"));

        assertThat(filtered.select(eu.catalog(), "orders")
                        .failover()
                        .orElseThrow()
                        .shares())
                .containsOnlyKeys("ap");
    }

    @Test
    void aSiteWhoseAnswersAreErrorsGetsFewCallsUntilItRecovers() {
        linkBoth(LINKED, LINKED);
        call(100, host -> 5, host -> host.startsWith("us"));
        assertThat(share(call(500, host -> 5, host -> host.startsWith("us")), "us"))
                .isLessThan(0.03);

        call(5000, host -> 5, host -> false);

        assertThat(share(call(500, host -> 5, host -> false), "us")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 30, 99})
    void aDrainedSitePassesTheRestOfItsCallsToTheNextOne(int weight) {
        linkWithWeights(weight, 100);

        List<String> called = call(2000, host -> 5, host -> false);

        assertThat(share(called, "us")).isCloseTo(weight / 100.0, within(0.02));
        assertThat(hosts()).as("a plain list").containsExactlyInAnyOrder("ap-1", "ap-2");
    }

    @Test
    void aDrainedSiteGetsTheCallsThatNobodyElseCanTake() {
        linkWithWeights(10, 0);
        assertThat(share(calledHosts(), "us")).isEqualTo(1);

        linkWithWeights(0, 0);
        assertThat(share(calledHosts(), "us")).isEqualTo(1);
        assertThat(select().isLastResort()).isTrue();
        assertThat(select().remoteLeftOut().values()).containsOnly(InstanceState.SITE_DRAINED);
    }

    @Test
    void aDrainedSiteKeepsItsCallsIfTheNextOneFails() {
        linkWithWeights(10, 100);

        call(200, host -> 5, host -> host.startsWith("ap"));

        assertThat(share(call(1000, host -> 5, host -> host.startsWith("ap")), "us"))
                .isGreaterThan(0.98);
    }

    private void linkWithWeights(int us, int ap) {
        List<Instance> all = new ArrayList<>();
        for (Instance.Remote site :
                List.of(new Instance.Remote("ap", true, true, 0, ap), new Instance.Remote("us", true, true, 0, us))) {
            imports(site.site(), 2).forEach(it -> all.add(it.withRemote(site)));
        }
        eu.register(LINK_NODE, all, link("us", LINKED), link("ap", LINKED));
    }

    /** Makes one call after the other, and returns the hosts. */
    private List<String> call(int count, ToIntFunction<String> millis, Predicate<String> fails) {
        List<String> hosts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            update();
            Call<Instance> call = balancer.start(balancer.pick(List.of(), now).orElseThrow(), now);
            Instance chosen = call.instance();
            now += millis.applyAsInt(chosen.host()) * MILLI;
            call.end(fails.test(chosen.host()) ? Outcome.ERROR : Outcome.SUCCESS, now);
            hosts.add(chosen.host());
        }
        return hosts;
    }

    private List<String> calledHosts() {
        return call(50, host -> 5, host -> false);
    }

    /** Lets a call and its check fail for each instance of a site. */
    private void refuse(String site) {
        update();
        for (Instance instance : balancer.offer(CandidateSubset.ALL, now)) {
            if (instance.host().startsWith(site)) {
                balancer.start(instance, now).end(ConnectionFailure.REFUSED, now);
            }
        }
        check(host -> host.startsWith(site));
    }

    private void check(Predicate<String> refuses) {
        for (PortCheckScheduler.Check due : node.advance(now)) {
            CheckRequest check = ((NamedBalancer.Check) ((PortCheckScheduler.BalancerCheck) due).request()).request();
            Optional<ConnectionFailure> failure = Optional.of(ConnectionFailure.REFUSED)
                    .filter(it -> refuses.test(check.target().host()));
            balancer.checked(check, failure, now, now);
            node.checks().end(due, failure.isEmpty());
        }
    }

    private void update() {
        balancer.update(select().candidates(it -> it), now);
    }

    private Selection explained() {
        update();
        Snapshot calls = balancer.snapshot(now);
        return Router.explain(select(), calls.ejections().keySet(), calls.called(), calls.failover());
    }

    private static double share(List<String> hosts, String prefix) {
        return hosts.stream().filter(it -> it.startsWith(prefix)).count() / (double) hosts.size();
    }

    private void linkBoth(SiteLink.State us, SiteLink.State ap) {
        List<Instance> all = Stream.concat(imports("ap", 2).stream(), imports("us", 2).stream())
                .toList();
        eu.register(LINK_NODE, all, link("us", us), link("ap", ap));
    }

    private static Instance local(int number) {
        return Instance.of("orders", "orders-" + number, "eu-" + number, 8080);
    }

    private Selection select() {
        return router.select(eu.catalog(), "orders");
    }

    private List<String> hosts() {
        return select().instances().stream().map(Instance::host).toList();
    }
}
