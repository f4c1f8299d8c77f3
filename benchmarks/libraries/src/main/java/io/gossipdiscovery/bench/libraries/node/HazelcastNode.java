package io.gossipdiscovery.bench.libraries.node;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import com.hazelcast.topic.ITopic;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps values in a replicated map and sends events to a topic. */
final class HazelcastNode implements Node {
    private final int port;
    private final HazelcastInstance hazelcast;
    private final ReplicatedMap<Integer, String> values;
    private final ITopic<String> events;
    private volatile @Nullable String lastEvent;

    HazelcastNode(int port, int seed) {
        this.port = port;
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + seed);
        hazelcast = Hazelcast.newHazelcastInstance(config);
        values = hazelcast.getReplicatedMap("values");
        events = hazelcast.getTopic("events");
        events.addMessageListener(message -> lastEvent = message.getMessageObject());
    }

    @Override
    public Set<Integer> members() {
        return hazelcast.getCluster().getMembers().stream()
                .map(member -> member.getAddress().getPort())
                .collect(Collectors.toSet());
    }

    @Override
    public void setValue(String value) {
        values.put(port, value);
    }

    @Override
    public @Nullable String value(int member) {
        return values.get(member);
    }

    @Override
    public void publish(String event) {
        events.publish(event);
    }

    @Override
    public @Nullable String lastEvent() {
        return lastEvent;
    }

    @Override
    public void leave() {
        hazelcast.shutdown();
    }

    @Override
    public void close() {
        hazelcast.getLifecycleService().terminate();
    }
}
