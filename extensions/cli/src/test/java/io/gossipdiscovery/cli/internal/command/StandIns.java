package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.answers.NodeReport;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A cluster of scripted members that answer only the command line, each at a port of its own. They build their answers
 * as nodes do. Ten members run each service, and a tenth of all members also run {@code orders}.
 */
final class StandIns implements AutoCloseable {
    private static final MemberTraffic.Ages NEVER = new MemberTraffic.Ages(null, null);

    final List<Member> members = new ArrayList<>();
    final AtomicLong sentBytes = new AtomicLong();
    final AtomicLong requests = new AtomicLong();
    final Set<Address> asked = ConcurrentHashMap.newKeySet();

    /** The members that each stand-in knows, if it does not know all. */
    final Map<Address, List<Member>> views = new ConcurrentHashMap<>();

    /** For some senders, the receiver that has left a ping unanswered a minute ago. */
    final Map<Address, Address> unanswered = new ConcurrentHashMap<>();

    /** For some receivers, the sender whose packets have never arrived. */
    final Map<Address, Address> blocked = new ConcurrentHashMap<>();

    private final Selector selector = Selector.open();
    private final List<ServerSocketChannel> ports = new ArrayList<>();

    /** The answers for each list of members, so that a test mostly measures the command. */
    private final IdentityHashMap<List<Member>, Map<ReadOnlyRequest<?>, byte[]>> selections = new IdentityHashMap<>();

    StandIns(int size) throws IOException {
        for (int i = 0; i < size; i++) {
            ServerSocketChannel port =
                    ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ports.add(port);
            NodeId id = new NodeId(Address.of("127.0.0.1", port.socket().getLocalPort()), 1);
            List<Instance> instances = Stream.of("service-" + i / 10, "orders")
                    .limit(i % 10 == 0 ? 2 : 1)
                    .map(it -> Instance.of(
                            it,
                            it + "-" + id.address().port(),
                            "127.0.0.1",
                            id.address().port()))
                    .toList();
            members.add(new Member(
                    id, MemberStatus.ALIVE, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), instances))));
            port.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, id);
        }
        Thread thread = new Thread(this::serve, "stand-ins");
        thread.setDaemon(true);
        thread.start();
    }

    Address address(int member) {
        return members.get(member).id().address();
    }

    void suspect(int member) {
        Member it = members.get(member);
        members.set(member, new Member(it.id(), MemberStatus.SUSPECT, it.incarnation(), it.metadata()));
    }

    TestCluster.Result run(String command, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String line = command + " --no-encryption --cluster test --seed " + address(0);
        String[] words = Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(arguments))
                .toArray(String[]::new);
        int code = TestCluster.commandLine("", out, err).execute(words);
        return new TestCluster.Result(code, out.toString(), err.toString());
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (ServerSocketChannel port : ports) {
            port.close();
        }
    }

    private void serve() {
        try {
            while (selector.isOpen()) {
                selector.select(this::accept);
            }
        } catch (IOException | ClosedSelectorException e) {
            // The test has ended.
        }
    }

    private void accept(SelectionKey key) {
        NodeId self = (NodeId) key.attachment();
        try (SocketChannel channel = ((ServerSocketChannel) key.channel()).accept()) {
            DataInputStream in = new DataInputStream(channel.socket().getInputStream());
            in.readInt();
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            Packet request = new PacketReader("test").read(TransportKind.TCP, self.address(), bytes);
            PacketWriter answer = new PacketWriter("test", WireFormat.MAX_TCP_BYTES);
            if (request.message() instanceof Message.ReadRequest read) {
                byte[] content = answer(
                        self.address(), ReadOnlyRequest.decode(read.content()).orElseThrow());
                int parts = 1 + content.length / Message.ReadResponse.MAX_BYTES;
                for (int i = 0; i < parts; i++) {
                    int from = i * Message.ReadResponse.MAX_BYTES;
                    byte[] part = Arrays.copyOfRange(
                            content, from, Math.min(content.length, from + Message.ReadResponse.MAX_BYTES));
                    answer.begin(
                            self, request.sender().generation(), new Message.ReadResponse(i, i == parts - 1, part));
                    send(channel, answer);
                }
            } else {
                answer.begin(self, request.sender().generation(), new Message.View(0, true));
                views.getOrDefault(self.address(), members).forEach(it -> describe(it, answer));
                send(channel, answer);
            }
        } catch (IOException e) {
            // The command has given up, and reports that.
        }
    }

    private void send(SocketChannel channel, PacketWriter packet) throws IOException {
        ByteBuffer frame = Frame.PACKET.wrap(packet.finish());
        sentBytes.addAndGet(frame.remaining());
        channel.write(frame);
    }

    private static void describe(Member member, PacketWriter packet) {
        var records = new RecordEncoder(new TreeMap<>()).encode(member.instances(), List.of());
        packet.add(RumorCodec.encode(new Rumor.Alive(member.id(), 1)));
        packet.add(RumorCodec.encode(new MemberMetadata(1, WireVersions.CURRENT, records).toRumor(member.id())));
        if (member.status() == MemberStatus.SUSPECT) {
            packet.add(RumorCodec.encode(new Rumor.Suspect(member.id(), 1, member.id(), FailureEvidence.NO_REPLY)));
        }
    }

    private byte[] answer(Address self, ReadOnlyRequest<?> request) {
        asked.add(self);
        requests.incrementAndGet();
        List<Member> known = views.getOrDefault(self, members);
        if (request instanceof ReadOnlyRequest.Selections it) {
            return selections
                    .computeIfAbsent(known, key -> new HashMap<>())
                    .computeIfAbsent(
                            it, key -> it.encodeResponse(it.select(known, new CatalogKeeper().update(known, 0))));
        } else if (request instanceof ReadOnlyRequest.Traffic it) {
            return it.encodeResponse(it.select(
                    known.stream().map(peer -> traffic(self, peer.id())).toList()));
        } else if (request instanceof ReadOnlyRequest.Report it) {
            SortedMap<String, String> settings = new TreeMap<>(Map.of("version", "1"));
            NodeConfig.lan().sharedSettings().forEach((name, value) -> settings.put(name, value.toString()));
            return it.encodeResponse(new NodeReport(settings, List.of(), List.of("a note ".repeat(100))));
        } else if (request instanceof ReadOnlyRequest.Diagnose it) {
            return it.encodeResponse(Optional.of(new Diagnosis(List.of(), null)));
        }
        return emptyAnswer(request);
    }

    private static <R> byte[] emptyAnswer(ReadOnlyRequest<R> request) {
        return request.encodeResponse(request.anyResponse());
    }

    /** The packets of a sender that waits for a reply are the oldest, so that only a question about it finds them. */
    private MemberTraffic traffic(Address self, NodeId peer) {
        Duration ping = peer.address().equals(unanswered.get(self)) ? Duration.ofMinutes(1) : null;
        Duration arrival = Duration.ofSeconds(unanswered.containsKey(peer.address()) ? 59 : 1);
        return new MemberTraffic(
                peer, new MemberTraffic.Ages(ping, peer.address().equals(blocked.get(self)) ? null : arrival), NEVER);
    }
}
