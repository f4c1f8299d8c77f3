package io.gossipdiscovery.bench.libraries.node;

import com.typesafe.config.ConfigFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.jspecify.annotations.Nullable;

/** Keeps values in Pekko's distributed data. Removes dead members as its documentation advises. */
final class PekkoNode implements Node {
    private static final Key<LWWMap<Integer, String>> VALUES = LWWMapKey.create("values");

    private static final String CONFIG = """
            pekko {
              loglevel = OFF
              stdout-loglevel = OFF
              actor.provider = cluster
              remote.artery.canonical.hostname = 127.0.0.1
              remote.artery.canonical.port = %d
              cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
            }
            """;

    private final int port;
    private final ActorSystem system;
    private final Cluster cluster;
    private volatile Map<?, ?> values = Map.of();

    PekkoNode(int port, int seed) {
        this.port = port;
        system = ActorSystem.create(
                "node", ConfigFactory.parseString(CONFIG.formatted(port)).withFallback(ConfigFactory.load()));
        cluster = Cluster.get(system);
        system.actorOf(Props.create(ValueReader.class, () -> new ValueReader()));
        cluster.joinSeedNodes(List.of(new Address("pekko", "node", "127.0.0.1", seed)));
    }

    private final class ValueReader extends AbstractActor {
        @Override
        public void preStart() {
            DistributedData.get(system).replicator().tell(new Replicator.Subscribe<>(VALUES, self()), self());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Replicator.Changed.class,
                            changed -> values = ((LWWMap<?, ?>) changed.dataValue()).getEntries())
                    .build();
        }
    }

    @Override
    public Set<Integer> members() {
        CurrentClusterState state = cluster.state();
        Set<Member> unreachable = state.getUnreachable();
        Set<Integer> ports = new HashSet<>();
        for (Member member : state.getMembers()) {
            boolean up =
                    member.status().equals(MemberStatus.up()) || member.status().equals(MemberStatus.weaklyUp());
            if (up && !unreachable.contains(member)) {
                ports.add(member.address().getPort().orElseThrow());
            }
        }
        return ports;
    }

    @Override
    public void setValue(String value) {
        DistributedData data = DistributedData.get(system);
        data.replicator()
                .tell(
                        new Replicator.Update<>(
                                VALUES,
                                LWWMap.create(),
                                Replicator.writeLocal(),
                                map -> map.put(data.selfUniqueAddress(), port, value)),
                        null);
    }

    @Override
    public @Nullable String value(int member) {
        return (String) values.get(member);
    }

    @Override
    public void publish(String event) {
        throw new UnsupportedOperationException("Pekko has events only in another module");
    }

    @Override
    public @Nullable String lastEvent() {
        return null;
    }

    @Override
    public void leave() {
        cluster.leave(cluster.selfAddress());
    }

    @Override
    public void close() {
        system.terminate();
    }
}
