package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SwimProtocol;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The writer and the readers know a kind of record that all other nodes do not. No packet passes
 * between the writer and a reader.
 */
class UnknownRecordsTest {
    private static final int KIND = 17;
    private static final int WRITER = 0;
    private static final int SEED = 1;
    private static final int READER = 6;
    private static final int LATE_READER = 7;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<String> written = new ArrayList<>();
    private final Map<Address, List<String>> read = new HashMap<>();

    /** The types of the rumors in which the writer's records have reached the first reader. */
    private final Set<Class<?>> carriers = new HashSet<>();

    @RandomSeeds(5)
    void aNewKindOfRecordArrivesThroughNodesThatDoNotKnowIt(long seed) {
        SimCluster cluster = SimCluster.of(8)
                .seed(seed)
                .seeds(SEED)
                .protocol(this::protocol)
                .traceListener(new Carriers())
                .build();
        for (int reader : List.of(READER, LATE_READER)) {
            cluster.network().block(WRITER, reader);
            cluster.network().block(reader, WRITER);
        }
        IntStream.range(0, LATE_READER).forEach(cluster::start);

        IntStream.range(0, 40).forEach(i -> written.add(i + "x".repeat(100)));
        registerAndAwait(cluster);
        cluster.runFor(Duration.ofSeconds(10));

        carriers.clear();
        written.set(3, "changed");
        written.remove(39);
        registerAndAwait(cluster);
        assertThat(carriers).containsExactly(Rumor.MetadataDelta.class);

        cluster.start(LATE_READER);
        cluster.runUntil(() -> written.equals(read.get(SimAddresses.of(LATE_READER))), LIMIT);

        assertThat(cluster.node(SEED).catalog().all("parcels")).hasSize(1);
        assertThat(cluster.node(SEED).rejections()).isZero();
    }

    private void registerAndAwait(SimCluster cluster) {
        cluster.setInstances(WRITER, List.of(Scenario.instance("parcels-1")));
        cluster.runUntil(() -> written.equals(read.get(SimAddresses.of(READER))), LIMIT);
    }

    private SwimProtocol protocol(
            NodeId self, NodeConfig config, RandomGenerator random, Outbox outbox, MemberListener listener) {
        if (!self.address().equals(SimAddresses.of(WRITER))) {
            return new SwimProtocol(self, config, random, outbox, listener, reader(self.address()));
        }
        return new SwimProtocol(self, config, random, outbox, listener) {
            @Override
            protected List<MetadataRecord> records(List<Instance> instances) {
                List<MetadataRecord> records = new ArrayList<>(super.records(instances));
                for (int i = 0; i < written.size(); i++) {
                    byte[] value = written.get(i).getBytes(StandardCharsets.UTF_8);
                    records.add(new MetadataRecord(new RecordKey(KIND, i), value, null));
                }
                return records;
            }
        };
    }

    private SwimListener reader(Address node) {
        return new SwimListener() {
            @Override
            public void snapshotChanged(MemberSnapshot before, MemberSnapshot after) {
                if (after != null && after.metadata() != null && isWriter(after.id())) {
                    read.put(
                            node,
                            after.metadata().records().stream()
                                    .filter(it -> it.key().kind() == KIND)
                                    .map(it -> new String(it.value(), StandardCharsets.UTF_8))
                                    .toList());
                }
            }
        };
    }

    private static boolean isWriter(NodeId id) {
        return id.address().equals(SimAddresses.of(WRITER));
    }

    private final class Carriers implements TraceListener {
        @Override
        public void packet(String what, int node, int peer, TransportKind transport, ByteBuffer content) {
            if (what.equals("recv") && node == READER) {
                assertThat(peer).isNotEqualTo(WRITER);
                new PacketReader(NodeConfig.lan().cluster())
                        .read(transport, SimAddresses.of(peer), content).rumors().stream()
                                .filter(it -> isWriter(it.about()) && RumorCodec.metadataBytes(it) > 0)
                                .forEach(it -> carriers.add(it.getClass()));
            }
        }
    }
}
