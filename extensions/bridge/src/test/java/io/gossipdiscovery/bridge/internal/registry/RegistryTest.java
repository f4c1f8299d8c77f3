package io.gossipdiscovery.bridge.internal.registry;

import static io.gossipdiscovery.bridge.internal.registry.Nodes.await;
import static io.gossipdiscovery.bridge.internal.registry.Nodes.awaitIds;
import static io.gossipdiscovery.model.InstanceStatus.DOWN;
import static io.gossipdiscovery.model.InstanceStatus.OUT_OF_SERVICE;
import static io.gossipdiscovery.model.InstanceStatus.UNKNOWN;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The rules of leases, with real nodes and with the time as an argument. */
class RegistryTest {
    private static final EurekaRegistration ONE = client("one", 8080);
    private static final Instance.Key KEY = ONE.key();

    private final Nodes nodes = new Nodes();
    private final Side a = new Side();

    /** The registry of one bridge. */
    private final class Side {
        final RunningNode node = nodes.start();
        final Registry registry =
                new Registry(ClusterNode.of(node), new BridgeCounters(), ServicePatterns.NONE, 0);
        long nanos;

        void pass(int seconds) {
            for (int i = 0; i < seconds; i++) {
                registry.tick(nanos += 1_000_000_000L);
            }
        }

        /** Waits until the bridge publishes this about the first client. */
        void awaitExternalState(ExternalState state) {
            await().until(
                            () ->
                                    node.members().get(0).externalInstances().stream()
                                            .anyMatch(
                                                    it ->
                                                            it.key().equals(KEY)
                                                                    && it.state() == state));
        }

        void awaitOverdue(long count) {
            await().until(
                            () ->
                                    node.catalog().all("orders").stream()
                                            .map(it -> it.external().orElseThrow().state())
                                            .filter(ExternalState.OVERDUE::equals)
                                            .count(),
                            it -> it == count);
        }

        /** Registers clients that stay healthy, because their leases last for an hour. */
        void registerHealthy(int count) {
            for (int i = 0; i < count; i++) {
                Instance healthy = Instance.of("stock", "stock-" + i, "stock.example", 1 + i);
                registry.register(
                        EurekaRegistration.unpack(healthy).with(EurekaField.LEASE_SECONDS, "3600"),
                        "");
            }
            await().until(() -> node.catalog().all("stock").size() == count);
        }

        List<String> registeredIds() {
            return node.externalInstances().all().stream()
                    .filter(it -> it.service().equals("orders"))
                    .map(Instance::id)
                    .toList();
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
                                            .flatMap(it -> it.externalInstances().stream())
                                            .filter(it -> !it.isDeregistered())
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
        a.registry.register(ONE, "");
        Side b = new Side();
        b.awaitListed(ONE);
        return b;
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void aLeaseExpiresWithoutHeartbeats() {
        a.registerHealthy(6);
        a.registry.register(ONE, "");
        a.pass(91);
        a.awaitOverdue(1);

        a.pass(119);
        assertThat(a.registeredIds()).containsExactly("one");
        assertThat(a.registry.isPreserving()).isFalse();

        a.pass(1);
        awaitIds(a.node, "orders");
        assertThat(a.registry.renew(KEY, 100, "")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "1, 4", "3, 17", "20, 0"})
    void ifManyClientsAreOverdueNoneExpires(int silent, int healthy) {
        a.registerHealthy(healthy);
        for (int i = 0; i < silent; i++) {
            a.registry.register(client("silent-" + i, 8080 + i), "");
        }
        a.pass(91);
        a.awaitOverdue(silent);

        a.pass(3000);

        assertThat(a.registeredIds()).hasSize(silent);
        assertThat(a.node.select("orders").isLastResort()).isFalse();
        assertThat(a.registry.isPreserving()).isTrue();
    }

    /** Eureka's threshold is 85 % of the heartbeats that it expects in a minute. */
    @ParameterizedTest
    @CsvSource({"30, 50, true", "30, 40, false", "60, 50, false"})
    void aLoneBridgeAlsoCountsTheClientsThatHaveMissedAHeartbeat(
            String renewalSeconds, int silentSeconds, boolean isKept) {
        a.registerHealthy(8);
        a.registry.register(ONE, "");
        a.pass(91);
        a.awaitOverdue(1);
        a.pass(119 - silentSeconds);
        a.registry.register(
                client("two", 8081).with(EurekaField.RENEWAL_SECONDS, renewalSeconds), "");
        awaitIds(a.node, "orders", "one", "two");

        a.pass(silentSeconds + 1);

        assertThat(a.registeredIds().contains("one")).isEqualTo(isKept);
    }

    @Test
    void selfPreservationDoesNotKeepAClientWhoseAddressIsInUseAgain() {
        a.registry.register(ONE, "");
        a.pass(15);
        a.registry.register(
                EurekaRegistration.unpack(Instance.of("stock", "two", "shop.example", 8080))
                        .with(EurekaField.LEASE_SECONDS, "3600"),
                "");
        awaitIds(a.node, "stock", "two");
        a.pass(76);
        a.awaitOverdue(1);

        a.pass(120);

        awaitIds(a.node, "orders");
    }

    @Test
    void afterSelfPreservationTheOtherClientsHaveTimeForTheirNextHeartbeat() {
        a.registerHealthy(8);
        EurekaRegistration two = client("two", 8081);
        a.registry.register(ONE, "");
        a.registry.register(two, "");
        a.pass(91);
        a.awaitOverdue(2);
        a.pass(1000);

        for (int heartbeat = 0; heartbeat < 3; heartbeat++) {
            a.registry.renew(two.key(), 100, "");
            a.awaitOverdue(1);
            a.pass(30);
        }

        assertThat(a.registry.isPreserving()).isFalse();
        assertThat(a.registeredIds()).containsExactly("one", "two");
    }

    @Test
    void aPauseAndIsolationDoNotCount() {
        a.registry.register(ONE, "");
        a.nanos += Duration.ofHours(1).toNanos();
        a.pass(89);
        assertThat(a.registeredIds()).containsExactly("one");

        LeaseClock clock = new LeaseClock(0);
        clock.tick(1_000_000_000L, true);
        clock.tick(2_000_000_000L, false);
        assertThat(clock.millis()).isEqualTo(1000);
    }

    @Test
    void aClientWithANewerStateMustRegisterAgain() {
        a.registry.register(ONE, "");
        assertThat(a.registry.renew(KEY, 99, "")).isNotNull();
        assertThat(a.registry.renew(KEY, 101, "")).isNull();
        a.registry.register(ONE.with(EurekaField.DIRTY, "0"), "");
        assertThat(a.registry.renew(KEY, 101, ""))
                .as("it has registered without a time")
                .isNotNull();
    }

    @Test
    void aClientThatChangesItsBridgeOutlivesTheLeaseAtTheFirst() {
        Side b = second();
        assertThat(b.registry.renew(KEY, 100, "")).isNotNull();
        a.awaitCopiesOfOthers(1);
        a.pass(91);
        await().until(() -> a.node.catalog().all("orders").get(0).node().equals(b.node.self()));
        a.pass(3600);
        a.awaitExternalState(ExternalState.OVERDUE);

        assertThat(a.node.select("orders").isLastResort()).isFalse();
        assertThat(Nodes.ids(b.node, "orders")).containsExactly("one");
        assertThat(b.registeredIds()).containsExactly("one");
    }

    @Test
    void aBridgeTakesOverOnlyTheClientsOfEurekaAndGivesThemTime() {
        a.registry.register(ONE.with(EurekaField.LEASE_SECONDS, "5"), "");
        a.node.externalInstances()
                .register(Instance.of("orders", "other", "10.0.0.8", 80), ExternalState.ELSEWHERE);
        Side b = new Side();
        awaitIds(b.node, "orders", "one", "other");
        a.leave();
        await().until(
                        () ->
                                b.node.catalog().all("orders").stream()
                                        .allMatch(entry -> !entry.isRegistered()));
        b.registry.catalogChanged();
        b.pass(90);

        assertThat(b.registeredIds()).containsExactly("one");
        b.awaitExternalState(ExternalState.ELSEWHERE);
    }

    @Test
    void aClientHasTimeToReturnIfItsOtherBridgeEnds() {
        Side b = second();
        b.registerHealthy(6);
        b.registry.renew(KEY, 100, "");
        b.pass(91);
        b.awaitExternalState(ExternalState.OVERDUE);
        b.pass(1000);

        a.leave();
        b.awaitOverdue(1);

        b.awaitCopiesOfOthers(0);
        b.pass(1);
        b.awaitOverdue(0);
        b.pass(91);
        b.awaitOverdue(1);
        b.pass(119);
        assertThat(b.registeredIds()).containsExactly("one");
        b.pass(1);
        assertThat(b.registeredIds()).isEmpty();
    }

    @Test
    void aCancelAtAnyBridgeEndsAllCopies() {
        Side b = second();
        b.registry.cancel(KEY);
        assertThat(b.registry.find(KEY)).isNull();
        await().until(a::registeredIds, List::isEmpty);
        assertThat(a.registry.renew(KEY, 100, "")).isNull();
    }

    @Test
    void aCancelEndsTheOverrideAtAllBridges() {
        Side b = second();
        EurekaRegistration out = ONE.withStatus(OUT_OF_SERVICE, OUT_OF_SERVICE);
        a.registry.change(out);
        b.awaitListed(out);

        b.registry.cancel(KEY);
        awaitIds(a.node, "orders");
        a.registry.register(ONE, "");

        b.awaitListed(ONE);
    }

    @Test
    void aMemberCountsTowardsTheQuotaAlthoughItsLeaseIsHidden() {
        a.node.register(Instance.of("orders", "own", "10.0.0.7", 8080));
        for (int i = 0; i < 2048; i++) {
            a.registry.register(client("twin-" + i, 8080), "");
        }

        assertThatThrownBy(() -> a.registry.register(ONE, "")).hasMessageContaining("is full");
        assertThat(a.registeredIds()).isEmpty();
    }

    @Test
    void anOverrideSurvivesRegistrationsAndAChangeOfBridge() {
        Side b = second();
        EurekaRegistration out = ONE.withStatus(OUT_OF_SERVICE, OUT_OF_SERVICE);
        b.registry.change(out);
        await().until(a::registeredIds, List::isEmpty);
        a.registry.renew(KEY, 100, "");
        assertThat(a.registry.find(KEY)).isEqualTo(out);
        a.registry.register(ONE.withStatus(DOWN, UNKNOWN), "");
        assertThat(a.registry.find(KEY)).isEqualTo(ONE.withStatus(DOWN, OUT_OF_SERVICE));
        await().until(b::registeredIds, List::isEmpty);
        b.registry.register(ONE, "");
        assertThat(b.registry.find(KEY)).isEqualTo(out);
    }

    @Test
    void afterAPartitionTheNewerRegistrationReplacesAStaleCopy() {
        Side b = second();
        EurekaRegistration latest = ONE.with(EurekaField.DIRTY, "200");
        b.registry.register(latest, "");
        a.awaitListed(latest);
        a.node.externalInstances()
                .register(
                        ONE.pack(),
                        ExternalState.ELSEWHERE); // the stale side has the higher version
        b.awaitListed(ONE);
        await().until(b::registeredIds, List::isEmpty);
        b.registry.catalogChanged();
        a.awaitListed(latest);
        b.awaitListed(latest);
        assertThat(b.registry.renew(KEY, 200, "")).isNotNull();
    }

    @Test
    void aMemberWithEurekasClientIsListedOnceAlsoWhileItStops() {
        EurekaRegistration both = withGossipId("7");
        a.registry.register(both, "");
        Instance own =
                Instance.of("orders", "own", "10.9.9.9", 80).withMetadata(Map.of("gossip-id", "7"));
        a.node.register(own);
        awaitIds(a.node, "orders", "own", "one");
        a.registry.catalogChanged();
        a.pass(60);
        assertThat(a.registry.renew(KEY, 100, "")).isNotNull();
        a.node.deregister(own);
        awaitIds(a.node, "orders");
        a.pass(29);
        a.registry.register(both, "");
        assertThat(a.registeredIds()).isEmpty();

        await().until(() -> !a.node.diagnostics().terminatedInstances().isEmpty());
        a.registry.cancel(KEY);
        a.registry.register(both, "");
        assertThat(a.registeredIds()).as("at a bridge that has no lease for it").isEmpty();

        a.pass(31);
        assertThat(a.registeredIds()).as("it may have been killed").isEmpty();
        a.registry.renew(KEY, 100, "");
        assertThat(a.registeredIds()).as("it runs on without gossip").containsExactly("one");
    }

    @Test
    void aFormerMemberThatRunsOnCanChangeItsBridge() {
        EurekaRegistration both = withGossipId("7");
        Side b = new Side();
        Instance own =
                Instance.of("orders", "own", "10.9.9.9", 80).withMetadata(Map.of("gossip-id", "7"));
        a.node.register(own);
        awaitIds(b.node, "orders", "own");
        a.registry.register(both, "");
        a.node.deregister(own);
        await().until(() -> !b.node.diagnostics().terminatedInstances().isEmpty());
        a.pass(31);
        a.registry.renew(KEY, 100, "");
        b.awaitListed(both);

        b.registry.renew(KEY, 100, "");

        assertThat(b.registeredIds()).containsExactly("one");
    }

    @Test
    void aRegistrationAtAnotherBridgeEndsTheLeaseOfAFormerMember() {
        Side b = new Side();
        Instance own = Instance.of("orders", "own", "10.0.0.7", 8080);
        a.node.register(own);
        awaitIds(b.node, "orders", "own");
        a.registry.register(withGossipId("7"), "");
        a.node.deregister(own);
        awaitIds(b.node, "orders");

        b.registry.register(ONE, "");
        a.awaitListed(ONE);
        a.registry.catalogChanged();

        assertThat(a.registry.isMember(KEY)).isFalse();
        assertThat(a.registry.find(KEY)).isEqualTo(ONE);
    }

    @ParameterizedTest
    @CsvSource({"3600, false", "90, true"})
    void membersThatSendHeartbeatsCountAgainstSelfPreservation(String lease, boolean isKept) {
        for (int i = 0; i < 6; i++) {
            Instance member = Instance.of("stock", "stock-" + i, "stock.example", 1 + i);
            a.node.register(member);
            a.registry.register(
                    EurekaRegistration.unpack(member).with(EurekaField.LEASE_SECONDS, lease), "");
        }
        a.registry.register(ONE, "");
        a.pass(91);
        a.awaitOverdue(1);

        a.pass(120);

        assertThat(a.registeredIds().contains("one")).isEqualTo(isKept);
    }

    @Test
    void aProcessWithoutTheLibraryFollowsAMemberAtOnce() {
        Instance own = Instance.of("orders", "own", "10.0.0.7", 8080);
        a.node.register(own);
        awaitIds(a.node, "orders", "own");
        a.registry.register(withGossipId("7"), "");
        assertThat(a.registeredIds()).isEmpty();
        a.node.deregister(own);
        awaitIds(a.node, "orders");
        a.registry.register(ONE, "");
        assertThat(a.registeredIds()).containsExactly("one");
    }

    @Test
    void aCopyLastsWhileTheOldServerListsItButBringsNothingBack() {
        EurekaRegistration listed = ONE.with(EurekaField.LEASE_SECONDS, "2");
        a.registry.copy(listed, null);
        a.pass(89);
        a.registry.copy(listed, listed.pack());
        a.pass(89);
        assertThat(a.registeredIds()).containsExactly("one");

        a.registry.register(ONE.with(EurekaField.DIRTY, "200").withStatus(DOWN, UNKNOWN), "");
        a.registry.copy(listed, null);
        a.registry.endCopy(KEY);
        assertThat(a.node.externalInstances().all())
                .extracting(Instance::status)
                .containsExactly(DOWN);

        a.registry.cancel(KEY);
        a.registry.copy(listed, listed.pack());
        assertThat(a.registeredIds()).isEmpty();

        a.registry.copy(ONE.with(EurekaField.DIRTY, "300"), listed.pack());
        assertThat(a.registeredIds()).containsExactly("one");
        a.registry.endCopy(KEY);
        assertThat(a.registeredIds()).isEmpty();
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
                                        EurekaRegistration.unpack(instance.withMetadata(metadata)),
                                        "");
                            }
                        })
                .isInstanceOfSatisfying(
                        HttpStatusException.class,
                        it -> assertThat(it.response().status()).isEqualTo(503));
        int count = a.registeredIds().size();
        assertThat(a.registry.renew(client("i" + count, 0).key(), 0, "")).isNotNull();
        assertThat(a.registry.renew(client("i" + (count + 1), 0).key(), 0, "")).isNull();
    }
}
