package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.LocalExternalInstances;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Three nodes register, change, release and deregister the same instances while faults happen. */
@Tag("slow")
class ExternalSwarmTest {
    private static final int REGISTRARS = 3;

    /**
     * Enough that the metadata of a registrar often exceeds a UDP packet, so that it sends deltas.
     */
    private static final int KEYS = 80;

    /** The external instances of each process, which is known by its events. */
    private final Map<Object, LocalExternalInstances> registered = new IdentityHashMap<>();

    private SimCluster cluster;
    private SplittableRandom random;
    private boolean isChanging = true;

    @RandomSeeds(value = 4, countProperty = "sim.external")
    void afterRandomFaultsAllCatalogsAreEqualAndTheLastChangeWins(long seed) {
        random = new SplittableRandom(seed);
        cluster = SimCluster.of(random.nextInt(4, 10))
                .seed(seed)
                .scenario("external instances")
                .seeds(0, 1)
                .build();
        cluster.startAll();
        step();
        RandomFaults faults = new RandomFaults(cluster, seed);
        faults.runFor(Duration.ofSeconds(60));
        faults.stop();
        isChanging = false;
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.runFor(Duration.ofSeconds(5));

        List<CatalogEntry> agreed = announced(cluster.node(0));

        assertThat(agreed).extracting(it -> it.instance().id()).doesNotHaveDuplicates();
        running().forEach(node -> assertThat(gossiped(node)).isEqualTo(gossiped(cluster.node(0))));
        // Each node decides for itself who is flapping, so the states may differ for a minute.
        cluster.runFor(Duration.ofMinutes(1));
        running().forEach(node -> assertThat(announced(node)).isEqualTo(announced(cluster.node(0))));

        List<Instance> expected = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            SimNode node = cluster.node(random.nextInt(2));
            Instance last = instance(key).withVersion("last");
            if (random.nextBoolean()) {
                expected.add(last);
                change(node, (it, catalog) -> it.register(last, ExternalState.ELSEWHERE, catalog, node.id()));
            } else {
                change(node, (it, catalog) -> it.deregister(last.key(), catalog, node.id(), now()));
            }
        }
        cluster.runFor(LocalExternalInstances.TOMBSTONE_TIME.plusSeconds(5)); // the deregistrations end
        for (SimNode node : running()) {
            assertThat(external(node)).extracting(CatalogEntry::instance).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    /**
     * Lets each node do what a real one does after a change of its catalog, and change something.
     */
    private void step() {
        for (SimNode node : running()) {
            change(node, (it, catalog) -> it.dropOutdated(catalog, node.id()) | it.expire(now()));
            if (isChanging && node.index() < REGISTRARS && random.nextInt(3) == 0) {
                IntStream.range(0, random.nextInt(20) == 0 ? 60 : 1).forEach(i -> changeAtRandom(node));
            }
        }
        cluster.in(Duration.ofMillis(200), this::step);
    }

    private void changeAtRandom(SimNode node) {
        InstanceStatus status = random.nextInt(5) == 0 ? InstanceStatus.DOWN : InstanceStatus.UP;
        Instance instance = instance(random.nextInt(KEYS)).withStatus(status);
        ExternalState state = random.nextBoolean() ? ExternalState.BESIDE : ExternalState.ELSEWHERE;
        switch (random.nextInt(8)) {
            case 0 -> change(node, (it, catalog) -> it.release(instance.key()));
            case 1 -> change(node, (it, catalog) -> it.deregister(instance.key(), catalog, node.id(), now()));
            default -> change(node, (it, catalog) -> it.register(instance, state, catalog, node.id()));
        }
    }

    private void change(SimNode node, BiPredicate<LocalExternalInstances, CatalogSnapshot> change) {
        LocalExternalInstances own =
                registered.computeIfAbsent(node.events(), any -> new LocalExternalInstances(RecordCodec::size));
        if (change.test(own, (CatalogSnapshot) node.catalog())) {
            cluster.setExternal(node.index(), List.copyOf(own.records()));
        }
    }

    private long now() {
        return cluster.now().toNanos();
    }

    private List<SimNode> running() {
        return IntStream.range(0, cluster.size())
                .mapToObj(cluster::node)
                .filter(SimNode::isRunning)
                .toList();
    }

    /**
     * Leaves out unconfirmed instances, which each node keeps for itself until their ports fail.
     */
    private static List<CatalogEntry> announced(SimNode node) {
        return external(node).stream().filter(it -> it.isRegistered()).toList();
    }

    private static List<?> gossiped(SimNode node) {
        return announced(node).stream()
                .map(it -> List.of(it.node(), it.instance(), it.external()))
                .toList();
    }

    private static List<CatalogEntry> external(SimNode node) {
        return node.catalog().all("legacy");
    }

    private static Instance instance(int key) {
        return Instance.of("legacy", "10.9.0." + key + ":legacy:8080", "10.9.0." + key, 8080);
    }
}
