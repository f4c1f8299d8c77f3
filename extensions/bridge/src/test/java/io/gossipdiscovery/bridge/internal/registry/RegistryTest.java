package io.gossipdiscovery.bridge.internal.registry;

import static io.gossipdiscovery.bridge.internal.registry.Nodes.await;
import static io.gossipdiscovery.bridge.internal.registry.Nodes.awaitIds;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.ACCEPTED;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.NO_REPLY;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.REFUSED;
import static io.gossipdiscovery.model.InstanceStatus.DOWN;
import static io.gossipdiscovery.model.InstanceStatus.OUT_OF_SERVICE;
import static io.gossipdiscovery.model.InstanceStatus.UNKNOWN;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The rules of leases, with real nodes and with the time and the probes as arguments. */
class RegistryTest {
    private static final EurekaRegistration ONE = client("one", 8080);
    private static final Instance.Key KEY = ONE.key();

    private final Nodes nodes = new Nodes();
    private final Side a = new Side();

    /** The registry of one bridge. */
    private final class Side {
        final GossipDiscovery node = nodes.start();
        final List<Lease> probed = new ArrayList<>();
        final Registry registry =
                new Registry(
                        ClusterNode.of(node),
                        new BridgeCounters(),
                        ServicePatterns.NONE,
                        probed::add,
                        0);
        long nanos;

        void pass(int seconds) {
            for (int i = 0; i < seconds; i++) {
                registry.tick(nanos += 1_000_000_000L);
            }
        }

        /** Waits until the bridge announces this about the first client. */
        void awaitHolding(Holding holding) {
            await().until(
                            () ->
                                    node.members().get(0).held().stream()
                                            .anyMatch(
                                                    it ->
                                                            it.key().equals(KEY)
                                                                    && it.holding() == holding));
        }

        void awaitLastResort() {
            await().until(
                            () ->
                                    node.catalog().all("orders").stream()
                                            .anyMatch(it -> it.status() == MemberStatus.SUSPECT));
        }

        void awaitDoubtOfAnother() {
            await().until(
                            () ->
                                    node.members().stream()
                                            .skip(1)
                                            .flatMap(it -> it.held().stream())
                                            .anyMatch(it -> it.holding() == Holding.UNREACHABLE));
        }

        List<String> held() {
            return node.held().all().stream().map(Instance::id).toList();
        }

        void awaitListed(EurekaRegistration registration) {
            await().until(
                            () -> Nodes.instances(node, "orders"),
                            List.of(registration.pack())::equals);
        }

        void awaitCopiesOfOthers(int count) {
            await().until(
                            () ->
                                    node.members().stream()
                                            .skip(1)
                                            .filter(it -> it.status().isLive())
                                            .flatMap(it -> it.held().stream())
                                            .filter(it -> !it.isWithdrawn())
                                            .count(),
                            it -> it == count);
        }

        void leave() {
            node.leave(Duration.ofSeconds(5)).join();
        }
    }

    private static EurekaRegistration client(String id, int port) {
        return EurekaRegistration.unpack(Instance.of("orders", id, "shop.example", port))
                .with(EurekaField.IP, "10.0.0.7")
                .with(EurekaField.DIRTY, "100");
    }

    private static EurekaRegistration withGossipId(String id) {
        return new EurekaRegistration(
                ONE.instance().withMetadata(Map.of("gossip-id", id)), ONE.fields());
    }

    /** Returns a second bridge, after the first one has registered a client. */
    private Side second() {
        a.registry.register(ONE);
        Side b = new Side();
        b.awaitListed(ONE);
        return b;
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void theLeaseOfAClientThatCannotBeProbedEndsWithoutHeartbeats() {
        a.registry.register(ONE.with(EurekaField.LEASE_SECONDS, "10"));
        a.pass(10);
        assertThat(a.registry.renew(KEY, 100)).isNotNull();
        a.pass(20);
        assertThat(a.held()).containsExactly("one");
        a.pass(2);
        a.awaitLastResort();
        a.pass(3);

        assertThat(a.held()).isEmpty();
        assertThat(a.registry.renew(KEY, 100)).isNull();
    }

    @Test
    void aClientWhosePortAcceptsOnlyBecomesALastResortWithoutHeartbeats() {
        a.registry.probed(a.registry.register(ONE), ACCEPTED, 0);

        a.pass(180);
        a.awaitHolding(Holding.OVERDUE);
        a.pass(2);
        a.awaitLastResort();
        a.pass(3600);

        assertThat(a.held()).containsExactly("one");
        assertThat(a.registry.suspicion()).isEmpty();
    }

    @Test
    void ifManyLeasesExpireTogetherNoneEndsAndTheBridgeSaysSo() {
        a.registry.register(ONE);
        a.registry.register(client("two", 8081));

        a.pass(70);
        await().until(
                        () ->
                                a.node.catalog().all("orders").stream()
                                                .filter(
                                                        it ->
                                                                it.hold().orElseThrow().holding()
                                                                        == Holding.OVERDUE)
                                                .count()
                                        == 2);
        a.pass(3600);
        a.awaitHolding(Holding.OVERDUE);

        assertThat(a.node.route("orders").instances()).hasSize(2);
        assertThat(a.node.route("orders").isFallback()).isFalse();
        assertThat(a.registry.suspicion()).get().asString().contains("heartbeats");
    }

    @Test
    void aPauseAndIsolationDoNotCount() {
        a.registry.register(ONE);
        a.nanos += Duration.ofHours(1).toNanos();
        a.pass(89);
        assertThat(a.held()).containsExactly("one");

        LeaseClock clock = new LeaseClock(0);
        clock.tick(1_000_000_000L, true);
        clock.tick(2_000_000_000L, false);
        assertThat(clock.seconds()).isEqualTo(1);
    }

    @Test
    void aClientWithANewerStateMustRegisterAgain() {
        a.registry.register(ONE);
        assertThat(a.registry.renew(KEY, 99)).isNotNull();
        assertThat(a.registry.renew(KEY, 101)).isNull();
        a.registry.register(ONE.with(EurekaField.DIRTY, "0"));
        assertThat(a.registry.renew(KEY, 101)).as("it has registered without a time").isNotNull();
    }

    @Test
    void aClientThatChangesItsBridgeOutlivesTheLeaseAtTheFirst() {
        Side b = second();
        assertThat(b.registry.renew(KEY, 100)).isNotNull();
        a.awaitCopiesOfOthers(1);
        a.pass(70);
        await().until(() -> a.node.catalog().all("orders").get(0).node().equals(b.node.self()));
        a.pass(3600);
        a.awaitHolding(Holding.OVERDUE);

        assertThat(a.node.route("orders").isFallback()).isFalse();
        assertThat(Nodes.ids(b.node, "orders")).containsExactly("one");
        assertThat(b.held()).containsExactly("one");
    }

    @Test
    void aBridgeTakesOverOnlyTheClientsOfEurekaAndGivesThemTime() {
        a.registry.register(ONE.with(EurekaField.LEASE_SECONDS, "5"));
        a.node.held().hold(Instance.of("orders", "other", "10.0.0.8", 80), Holding.ELSEWHERE);
        Side b = new Side();
        awaitIds(b.node, "orders", "one", "other");
        a.leave();
        await().until(
                        () ->
                                b.node.catalog().all("orders").stream()
                                        .allMatch(CatalogEntry::isOrphan));
        b.registry.catalogChanged();
        b.pass(95);
        assertThat(b.held()).containsExactly("one");
        b.pass(2);
        b.awaitHolding(Holding.EXPIRED);
    }

    @Test
    void leasesStartAfreshWhenAnotherBridgeEnds() {
        Side b = second();
        b.registry.renew(KEY, 100);
        b.pass(89);
        a.leave();
        b.awaitCopiesOfOthers(0);
        b.pass(89);
        assertThat(b.held()).containsExactly("one");
    }

    @Test
    void aCancelAtAnyBridgeEndsAllCopies() {
        Side b = second();
        assertThat(b.registry.cancel(KEY)).isTrue();
        await().until(a::held, List::isEmpty);
        assertThat(a.registry.renew(KEY, 100)).isNull();
    }

    @Test
    void anOverrideSurvivesRegistrationsAndAChangeOfBridge() {
        Side b = second();
        EurekaRegistration out = ONE.withStatus(OUT_OF_SERVICE, OUT_OF_SERVICE);
        b.registry.change(out);
        await().until(a::held, List::isEmpty);
        a.registry.renew(KEY, 100);
        assertThat(a.registry.find(KEY)).isEqualTo(out);
        a.registry.register(ONE.withStatus(DOWN, UNKNOWN));
        assertThat(a.registry.find(KEY)).isEqualTo(ONE.withStatus(DOWN, OUT_OF_SERVICE));
        await().until(b::held, List::isEmpty);
        b.registry.register(ONE);
        assertThat(b.registry.find(KEY)).isEqualTo(out);
    }

    @Test
    void afterAPartitionTheClientsNextHeartbeatMendsAStaleCopy() {
        Side b = second();
        EurekaRegistration latest = ONE.with(EurekaField.DIRTY, "200");
        b.registry.register(latest);
        a.awaitListed(latest);
        a.node.held().hold(ONE.pack(), Holding.ELSEWHERE); // the stale side has the higher claim
        b.awaitListed(ONE);
        await().until(b::held, List::isEmpty);
        b.registry.renew(KEY, 200); // the client need not register again
        a.awaitListed(latest);
        b.awaitListed(latest);
        assertThat(b.registry.renew(KEY, 200)).isNotNull();
    }

    @Test
    void aBridgeDoesNotTakeAwayWhatAnotherOneReaches() {
        Side b = second();
        Lease lease = a.registry.renew(KEY, 100);
        List.of(ACCEPTED, REFUSED).forEach(it -> a.registry.probed(lease, it, 0));
        b.awaitLastResort();
        b.awaitDoubtOfAnother();

        b.registry.catalogChanged();
        assertThat(b.held()).as("before its own probe").isEmpty();
        b.registry.probed(b.probed.get(0), ACCEPTED, 0);
        a.pass(3);

        assertThat(a.held()).isEmpty();
        await().until(
                        () ->
                                a.node.catalog().all("orders").stream()
                                        .anyMatch(it -> it.node().equals(b.node.self())));
        assertThat(Nodes.ids(a.node, "orders")).containsExactly("one");
    }

    @Test
    void aBridgeThatHasNeverReachedAClientFollowsOneThatHas() {
        Side b = second();
        Lease blind = b.registry.renew(KEY, 100);
        Lease lease = a.registry.renew(KEY, 100);
        List.of(ACCEPTED, REFUSED).forEach(it -> a.registry.probed(lease, it, 0));
        b.awaitDoubtOfAnother();

        b.registry.probed(blind, NO_REPLY, 0);

        a.awaitLastResort();
    }

    @Test
    void mostPortsFailingRemovesNothing() {
        List<Lease> leases =
                List.of(
                        a.registry.register(ONE),
                        a.registry.register(client("two", 8080).with(EurekaField.IP, "10.0.0.8")));
        for (var result : List.of(ACCEPTED, NO_REPLY, NO_REPLY, NO_REPLY, NO_REPLY)) {
            leases.forEach(lease -> a.registry.probed(lease, result, 0));
            a.pass(1);
        }
        assertThat(a.held()).containsExactly("one", "two");
        assertThat(a.registry.suspicion()).get().asString().contains("cannot connect");
    }

    @Test
    void aHeartbeatRefutesARefusalAndKeepsTheOverride() {
        Lease lease = a.registry.register(ONE);
        a.registry.change(ONE.withStatus(OUT_OF_SERVICE, OUT_OF_SERVICE));
        List.of(ACCEPTED, REFUSED).forEach(it -> a.registry.probed(lease, it, 0));
        a.pass(3);
        assertThat(a.held()).isEmpty();

        assertThat(a.registry.register(ONE.with(EurekaField.DIRTY, "200"))).isSameAs(lease);
        a.registry.probed(lease, REFUSED, 0);
        a.pass(10);

        a.awaitHolding(Holding.ELSEWHERE);
        assertThat(a.node.held().all())
                .extracting(Instance::status)
                .containsExactly(OUT_OF_SERVICE);
    }

    @Test
    void theProbeOfAnOldAddressDoesNotRemoveTheNewProcess() {
        Side b = second();
        Lease old = a.registry.renew(KEY, 100);
        a.registry.probed(old, ACCEPTED, 0);
        b.registry.register(client("one", 9090));
        a.awaitListed(client("one", 9090));
        a.registry.probed(old, REFUSED, 0);
        assertThat(old.isEnded).isTrue();
        b.awaitCopiesOfOthers(0);
        assertThat(Nodes.ids(b.node, "orders")).containsExactly("one");
    }

    @Test
    void aNewIdAtTheSameAddressReplacesTheOldOneUnlessThatComesBack() {
        Side b = second();
        b.registry.register(client("two", 8080));
        awaitIds(b.node, "orders", "two");
        b.registry.register(ONE);
        b.registry.register(client("two", 8080));
        b.registry.register(client("behind-a-proxy", 8080).with(EurekaField.IP, "10.0.0.8"));
        assertThat(b.held()).containsExactly("behind-a-proxy", "one", "two");
    }

    @Test
    void aMemberWithEurekasClientIsListedOnceAlsoWhileItStops() {
        EurekaRegistration both = withGossipId("7");
        a.registry.register(both);
        Instance own =
                Instance.of("orders", "own", "10.9.9.9", 80).withMetadata(Map.of("gossip-id", "7"));
        a.node.register(own);
        awaitIds(a.node, "orders", "own", "one");
        a.registry.catalogChanged();
        a.pass(60);
        assertThat(a.registry.renew(KEY, 100)).isNotNull();
        a.node.deregister(own);
        awaitIds(a.node, "orders");
        a.pass(29);
        a.registry.register(both);
        assertThat(a.held()).isEmpty();

        await().until(() -> !NodeAccess.inspect(a.node).endedInstances().isEmpty());
        a.registry.cancel(KEY);
        a.registry.register(both);
        assertThat(a.held()).as("at a bridge that has no lease for it").isEmpty();

        a.pass(31);
        assertThat(a.held()).as("it may have been killed").isEmpty();
        a.registry.renew(KEY, 100);
        assertThat(a.held()).as("it runs on without gossip").containsExactly("one");
    }

    @Test
    void aProcessWithoutTheLibraryFollowsAMemberAtOnce() {
        Instance own = Instance.of("orders", "own", "10.0.0.7", 8080);
        a.node.register(own);
        awaitIds(a.node, "orders", "own");
        a.registry.register(withGossipId("7"));
        assertThat(a.held()).isEmpty();
        a.node.deregister(own);
        awaitIds(a.node, "orders");
        a.registry.register(ONE);
        assertThat(a.held()).containsExactly("one");
    }

    @Test
    void aCopyLastsWhileTheOldServerListsItButBringsNothingBack() {
        EurekaRegistration listed = ONE.with(EurekaField.LEASE_SECONDS, "2");
        a.registry.copy(listed, null);
        a.pass(89);
        a.registry.copy(listed, listed.pack());
        a.pass(89);
        assertThat(a.held()).containsExactly("one");

        a.registry.register(ONE.with(EurekaField.DIRTY, "200").withStatus(DOWN, UNKNOWN));
        a.registry.copy(listed, null);
        a.registry.endCopy(KEY);
        assertThat(a.node.held().all()).extracting(Instance::status).containsExactly(DOWN);

        a.registry.cancel(KEY);
        a.registry.copy(listed, listed.pack());
        assertThat(a.held()).isEmpty();

        a.registry.copy(ONE.with(EurekaField.DIRTY, "300"), listed.pack());
        assertThat(a.held()).containsExactly("one");
        a.registry.endCopy(KEY);
        assertThat(a.held()).isEmpty();
    }

    @Test
    void theListOfAnOldServerDoesNotBringBackAClientWhosePortRefuses() {
        a.registry.copy(ONE, null);
        List.of(ACCEPTED, REFUSED).forEach(it -> a.registry.probed(a.probed.get(0), it, 0));
        a.pass(3);

        a.registry.copy(ONE, ONE.pack());

        assertThat(a.held()).isEmpty();
    }

    @Test
    void aFullBridgeRefusesAndKeepsWhatItHas() {
        String large = "x".repeat(1000);
        Map<String, String> metadata = Map.of("a", large, "b", large, "c", large);
        assertThatThrownBy(
                        () -> {
                            for (int i = 1; i < 1000; i++) {
                                Instance instance = client("i" + i, i).instance();
                                a.registry.register(
                                        EurekaRegistration.unpack(instance.withMetadata(metadata)));
                            }
                        })
                .isInstanceOfSatisfying(
                        HttpStatusException.class,
                        it -> assertThat(it.response().status()).isEqualTo(503));
        int count = a.held().size();
        assertThat(a.registry.renew(client("i" + count, 0).key(), 0)).isNotNull();
        assertThat(a.registry.renew(client("i" + (count + 1), 0).key(), 0)).isNull();
    }
}
