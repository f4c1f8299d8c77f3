package io.gossipdiscovery.bench.libraries.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.TP;
import org.jgroups.util.UUID;
import org.jspecify.annotations.Nullable;

/** Uses the TCP configuration of JGroups. Sends values and events as messages to the group. */
final class JGroupsNode implements Node, Receiver {
    private final JChannel channel;
    private final Map<Integer, String> values = new ConcurrentHashMap<>();
    private volatile @Nullable String lastEvent;

    JGroupsNode(int port, int seed) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        channel = new JChannel("tcp.xml");
        TP transport = channel.getProtocolStack().getTransport();
        transport.setBindAddress(loopback);
        transport.setBindPort(port);
        TCPPING seeds = channel.getProtocolStack().findProtocol(TCPPING.class);
        seeds.setInitialHosts(List.of(new InetSocketAddress(loopback, seed)));
        channel.addAddressGenerator(() -> new UUID(0, port));
        channel.setReceiver(this);
        channel.connect("cluster");
    }

    @Override
    public Set<Integer> members() {
        return channel.getView().getMembers().stream().map(JGroupsNode::port).collect(Collectors.toSet());
    }

    private static int port(Object address) {
        return (int) ((UUID) address).getLeastSignificantBits();
    }

    @Override
    public void setValue(String value) throws Exception {
        publish(value);
    }

    @Override
    public @Nullable String value(int member) {
        return values.get(member);
    }

    @Override
    public void publish(String event) throws Exception {
        channel.send(new BytesMessage(null, event));
    }

    @Override
    public void receive(Message message) {
        String text = message.getObject();
        values.put(port(message.getSrc()), text);
        lastEvent = text;
    }

    @Override
    public @Nullable String lastEvent() {
        return lastEvent;
    }

    @Override
    public void leave() {
        channel.close();
    }

    @Override
    public void close() {
        channel.close();
    }
}
