package io.gossipdiscovery.fuzzing;

import static io.gossipdiscovery.internal.config.Setting.FORGET_AFTER;
import static io.gossipdiscovery.internal.config.Setting.FROZEN_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.ISOLATION_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.JOIN_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PACKET_BYTES;
import static io.gossipdiscovery.internal.config.Setting.REJOIN_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SYNC_QUIET;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.Visibility;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One node, and what must hold whatever happens to it. */
final class CheckedNode implements Outbox, MemberListener {
    /** Takes the packets that a node sends. */
    interface Network {
        void send(CheckedNode from, TransportKind transport, Address to, Packet packet, byte[] bytes);
    }

    /** Short times, so that a member can be suspected, declared dead and forgotten in one run. */
    private static final NodeConfig CONFIG = NodeConfig.local()
            .with(SUSPICION_MINIMUM, Duration.ofMillis(500))
            .with(FROZEN_TIMEOUT, Duration.ofSeconds(2))
            .with(ISOLATION_TIMEOUT, Duration.ofSeconds(3))
            .with(SYNC_QUIET, Duration.ofMillis(200))
            .with(SYNC_INTERVAL, Duration.ofMillis(500))
            .with(JOIN_INTERVAL, Duration.ofSeconds(2))
            .with(REJOIN_INTERVAL, Duration.ofSeconds(2))
            .with(FORGET_AFTER, Duration.ofSeconds(10));

    /** The order in which news about a member replaces older news. */
    private static final Comparator<Member> BY_NEWS = Comparator.<Member>comparingLong(
                    member -> member.id().generation())
            .thenComparingLong(Member::incarnation)
            .thenComparing(Member::status);

    final Swim swim;
    private final Address address;
    private final Network network;
    private final PacketReader reader = new PacketReader(CONFIG.cluster());

    /** The members as the listener knows them. */
    private final Map<Address, Member> reported = new HashMap<>();

    /** The hash of the bytes of each member's metadata, as last read from the node. */
    private final Map<NodeId, Long> contentHashes = new HashMap<>();

    /** Packets that are on the way to this node. */
    private final Queue<Arrival> arrivals = new ArrayDeque<>();

    private final MemberDecoder decoder;
    private final Set<Address> lifelines = new HashSet<>();
    private final Set<Long> waits = new HashSet<>();
    private long lastWait;
    private final Set<Long> queries = new HashSet<>();
    private long lastQuery;
    private boolean isLeaving;
    private boolean hasLeft;

    private record Arrival(long atNanos, TransportKind transport, Address from, byte[] packet) {}

    CheckedNode(NodeId id, Network network) {
        this.address = id.address();
        this.network = network;
        RandomGenerator random = new SplittableRandom(id.address().low());
        decoder = new MemberDecoder(address, event -> event.accept(this));
        swim = new Swim(id, CONFIG, WireVersions.CURRENT, RecordCodec.HINTS, random, this, decoder);
    }

    Address address() {
        return address;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    List<Member> members() {
        return decoder.members();
    }

    Member self() {
        return members().get(0);
    }

    void awaitVisible(long now, double fraction, long timeoutNanos) {
        waits.add(++lastWait);
        swim.awaitVisible(now, lastWait, fraction, timeoutNanos);
    }

    void query(long now, long timeoutNanos) {
        queries.add(++lastQuery);
        List<NodeId> members = members().stream().map(Member::id).toList();
        Message.Query query = new Message.Query(lastQuery, "test", new byte[0]);
        swim.query(now, query, members, timeoutNanos);
    }

    void leave(long now) {
        isLeaving = true;
        swim.leave(now, 0);
    }

    void lifelineBroken(long now, Address to) {
        if (lifelines.remove(to)) {
            swim.tcpChanged(now, to, TcpOutcome.LIFELINE_BROKEN);
        }
    }

    void addArrival(long atNanos, TransportKind transport, Address from, byte[] packet) {
        arrivals.add(new Arrival(atNanos, transport, from, packet));
    }

    /** Returns when the next packet arrives or the next timer is due. */
    long nextNanos() {
        long deadline = swim.nextDeadlineNanos();
        return arrivals.isEmpty() ? deadline : Math.min(deadline, arrivals.element().atNanos);
    }

    /** Receives the next packet. If none has arrived yet, runs the timers. */
    void runNext(long now) {
        if (!arrivals.isEmpty() && arrivals.element().atNanos <= now) {
            Arrival next = arrivals.remove();
            swim.receive(now, next.transport, next.from, ByteBuffer.wrap(next.packet));
        } else {
            swim.advance(now);
            require(swim.nextDeadlineNanos() > now, "wants to run again at once");
        }
    }

    void check() {
        List<Member> members = members();
        Member self = members.get(0);
        require(self.id().equals(swim.self()), "does not list itself first:", self);
        require(self.id().address().equals(address), "has moved to", self);
        require(self.status() == (isLeaving ? MemberStatus.LEFT : MemberStatus.ALIVE), "sees itself as", self);
        require(members.size() <= MemberList.CAPACITY, "knows too many members");
        require(members.size() == reported.size(), "reported", reported);
        for (Member member : members) {
            Member last = reported.get(member.id().address());
            require(member.equals(last), "lists", member, "but reported", last);
            boolean isAcceptable =
                    member.incarnation() <= WireFormat.MAX_COUNTER && version(member) <= WireFormat.MAX_COUNTER;
            require(isAcceptable, "has a counter that others reject:", member);
        }
        if (hash(members) != swim.viewHash()) {
            readContentHashes(); // only now, because it is slow
            require(hash(members) == swim.viewHash(), "has a wrong view hash");
        }
        int health = swim.localHealth();
        require(health >= 0 && health < CONFIG.get(HEALTH_CEILING), "has a health of", health);
    }

    /** Checks that everything that was started has ended. */
    void checkIdle() {
        require(waits.isEmpty(), "did not end the waits", waits);
        require(queries.isEmpty(), "did not end the queries", queries);
        require(hasLeft == isLeaving, "did not complete its leave");
    }

    /** Checks that a read-only client learns of all members. */
    void checkView(long now) {
        Set<Address> view = new HashSet<>();
        view(now).forEach(rumor -> view.add(rumor.about().address()));
        require(view.equals(reported.keySet()), "shows only", view);
    }

    private List<Rumor> view(long now) {
        byte[] request = Packets.write(Packets.PEER, 0, new Message.ViewRequest(), List.of());
        return swim.answerReader(now, address, ByteBuffer.wrap(request), any -> Optional.empty()).stream()
                .flatMap(part -> reader.read(TransportKind.TCP, address, part).rumors().stream())
                .toList();
    }

    private void readContentHashes() {
        contentHashes.clear();
        for (Rumor rumor : view(0)) { // the time of a node never goes back, so 0 leaves it as it is
            if (rumor instanceof Rumor.Metadata metadata) {
                contentHashes.put(
                        metadata.about(), MemberMetadata.read(metadata).hash());
            }
        }
    }

    private long hash(List<Member> members) {
        return members.stream()
                .filter(member -> member.status().isLive())
                .mapToLong(this::hash)
                .sum();
    }

    /** The formula of {@link TrackedMember#hash()}. */
    private long hash(Member member) {
        long id = TrackedMember.hash(member.id().address());
        long hash = WireFormat.mix(id ^ Long.rotateLeft(member.id().generation(), 23));
        hash = WireFormat.mix(hash ^ member.incarnation() ^ Long.rotateLeft(version(member), 41));
        return WireFormat.mix(hash ^ contentHashes.getOrDefault(member.id(), 0L));
    }

    static long version(Member member) {
        return member.metadata().map(NodeMetadata::version).orElse(0L);
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        require(packet.remaining() + WireFormat.ENCRYPTION_BYTES <= CONFIG.get(PACKET_BYTES), "sends too much");
        send(TransportKind.UDP, to, packet);
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        require(packet.remaining() <= WireFormat.MAX_TCP_BYTES, "sends too much");
        send(TransportKind.TCP, to, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        require(lifelines.add(to), "has two lifelines to", to);
        require(lifelines.size() <= CONFIG.get(LIFELINES), "has too many lifelines");
        sendTcp(to, packet);
    }

    @Override
    public void closeLifeline(Address to) {
        require(lifelines.remove(to), "has no lifeline to", to);
    }

    private void send(TransportKind transport, Address to, ByteBuffer buffer) {
        Packet packet = reader.read(transport, address, buffer); // others can read it
        require(packet.sender().equals(swim.self()), "calls itself", packet.sender());
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        network.send(this, transport, to, packet, bytes);
    }

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        Member either = after != null ? after : Objects.requireNonNull(before);
        Member last = reported.remove(either.id().address());
        require(Objects.equals(last, before), "reported", last, "but now says it was", before);
        if (after != null) {
            reported.put(after.id().address(), after);
            require(before == null || BY_NEWS.compare(before, after) <= 0, "goes back to", after);
        }
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        require(before.generation() < after.generation(), "goes back to", after);
    }

    @Override
    public void visibilityWaitEnded(long waitId, Visibility visibility) {
        require(waits.remove(waitId), "ends a wait twice");
    }

    @Override
    public void queryEnded(long sequence, List<NodeId> missing) {
        require(queries.remove(sequence), "ended a query twice:", sequence);
    }

    @Override
    public void leaveCompleted() {
        require(isLeaving && !hasLeft, "leaves without reason");
        hasLeft = true;
    }

    void require(boolean isCorrect, String text, @Nullable Object... values) {
        if (!isCorrect) {
            StringBuilder message = new StringBuilder("Node " + address + " ").append(text);
            for (Object value : values) {
                message.append(' ').append(value);
            }
            throw new AssertionError(message.toString());
        }
    }
}
