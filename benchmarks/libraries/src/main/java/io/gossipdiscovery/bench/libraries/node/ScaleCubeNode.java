package io.gossipdiscovery.bench.libraries.node;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.transport.netty.tcp.TcpTransportFactory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the members from events, because {@code Cluster.members()} is not thread-safe and
 * returns members that leave for another 20 seconds.
 */
final class ScaleCubeNode implements Node, ClusterMessageHandler {
    private final int port;
    private final Cluster cluster;
    private final Map<Integer, Member> others = new ConcurrentHashMap<>();
    private volatile @Nullable String lastEvent;

    ScaleCubeNode(int port, int seed) {
        this.port = port;
        cluster = new ClusterImpl()
                .config(config -> config.externalHost("127.0.0.1"))
                .transportFactory(TcpTransportFactory::new)
                .transport(transport -> transport.port(port))
                .membership(membership -> membership.seedMembers("127.0.0.1:" + seed))
                .handler(started -> this)
                .startAwait();
    }

    @Override
    public void onMembershipEvent(MembershipEvent event) {
        Member member = event.member();
        if (event.isAdded() || event.isUpdated()) {
            others.put(port(member), member);
        } else {
            others.remove(port(member));
        }
    }

    private static int port(Member member) {
        return Integer.parseInt(member.address().substring(member.address().indexOf(':') + 1));
    }

    @Override
    public Set<Integer> members() {
        Set<Integer> members = new HashSet<>(others.keySet());
        members.add(port);
        return members;
    }

    @Override
    public void setValue(String value) {
        cluster.updateMetadata(value).subscribe();
    }

    @Override
    public @Nullable String value(int member) {
        Member other = member == port ? cluster.member() : others.get(member);
        return other == null ? null : cluster.<String>metadata(other).orElse(null);
    }

    @Override
    public void publish(String event) {
        lastEvent = event;
        cluster.spreadGossip(Message.fromData(event)).subscribe();
    }

    @Override
    public void onGossip(Message gossip) {
        lastEvent = gossip.data();
    }

    @Override
    public @Nullable String lastEvent() {
        return lastEvent;
    }

    @Override
    public void leave() {
        cluster.shutdown();
    }

    @Override
    public void close() {
        cluster.shutdown();
    }
}
