package io.gossipdiscovery.internal.client;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.join.SeedAnswer.Kind;
import io.gossipdiscovery.internal.join.SeedWalk;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.encryption.KeyWarnings;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queries nodes over TCP without joining their cluster. The command line and {@code NodeReader} are
 * built on it.
 *
 * <p>Thread-safe. Each method opens a connection, and throws an {@link IOException} if there is no
 * answer within some seconds. Unless a seed is being queried, the answering node's advertised
 * address must equal the address that was contacted, so that a relay cannot pass one node off as
 * another.
 */
public final class NodeClient {

    private static final int TIMEOUT_MILLIS = 2_000;

    /** A starting member waits for {@link #identify}, and joins a seed that takes longer to connect all the same. */
    private static final int IDENTIFY_CONNECT_MILLIS = 500;

    /**
     * The total time allowed for reading one response packet. The socket's timeout applies only to
     * each read, so without this limit a node that trickles bytes could block the client almost
     * indefinitely.
     */
    private static final long PACKET_TIMEOUT_NANOS = 5_000_000_000L;

    private final NodeConfig config;
    private final Seeds seeds;
    private final PacketReader reader;
    private final Supplier<KeyRing> keys;
    private final PacketCipher cipher; // synchronize on the cipher to use it
    private final SecureRandom random = new SecureRandom();

    /** The id of the key that a node has accepted last. Each request with another key would be reported there. */
    private volatile int acceptedKey = -1;

    /**
     * Creates a client that uses only the cluster name, the keys and the seeds of the
     * configuration.
     *
     * <p>The keys may be read-only keys, which start with {@code read-}. The command {@code gossip
     * read-only-key} prints them. If a node does not accept a key, the client tries the next one.
     *
     * @throws IllegalArgumentException if a key or a seed is invalid, or if only some of the keys
     *     are read-only
     */
    public NodeClient(NodeConfig config) {
        this(config, fixed(new KeySource(config).readForClient()));
    }

    /** Creates a client whose keys may change between requests. */
    public NodeClient(NodeConfig config, Supplier<KeyRing> keys) {
        this.keys = keys;
        this.config = config;
        seeds = Seeds.of(config, List.of());
        reader = new PacketReader(config.cluster());
        cipher = new PacketCipher(config.cluster(), keys.get(), random);
    }

    private static Supplier<KeyRing> fixed(KeyRing keys) {
        return () -> keys;
    }

    /**
     * Thrown if the contacted node uses a different encryption key or cluster name than this
     * client.
     */
    public static final class WrongKeyException extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean isSameCluster;
        private final boolean hasReadyPeer;

        private WrongKeyException(
                NodeConfig config, boolean isSameCluster, boolean hasReadyPeer, int ownKey, int otherKey) {
            super(
                    isSameCluster
                            ? KeyWarnings.text(config, ownKey, otherKey)
                            : "it has another cluster name. If both belong together, set the same cluster");
            this.isSameCluster = isSameCluster;
            this.hasReadyPeer = hasReadyPeer;
        }
    }

    /**
     * Thrown if the answer comes from a different node than the one that was queried. The message
     * names both nodes.
     */
    public static final class WrongNodeException extends IOException {
        private static final long serialVersionUID = 1L;

        private WrongNodeException(Address asked, Address answering) {
            super("Asked "
                    + asked
                    + ", but the node "
                    + answering
                    + " answered. Use the address that a node advertises, and check what forwards this port");
        }
    }

    /**
     * Thrown if this client and the contacted node have no version of the wire protocol in common.
     * The message lists the versions that each supports, and says which side to upgrade.
     */
    public static final class VersionConflictException extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient WireVersions theirs;

        private VersionConflictException(Address node, WireVersions theirs) {
            super("Cannot read the node at " + node + ": "
                    + WireVersions.CURRENT.explainConflict(theirs, "this client"));
            this.theirs = theirs;
        }
    }

    /** Thrown if no seed has answered. The cause is the most telling failure, or null if the seeds have no address. */
    public static final class NoSeedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient @Nullable Address seed;

        private NoSeedException(String message, @Nullable Address seed, @Nullable IOException cause) {
            super(message, cause);
            this.seed = seed;
        }

        /** Returns the address whose failure is the cause. */
        public Optional<Address> seed() {
            return Optional.ofNullable(seed);
        }

        /** Returns whether a seed has another key or cluster name, or no wire version in common with this client. */
        public boolean isRejection() {
            return getCause() instanceof IOException it
                    && answerOf(it, "this client").isRejection();
        }
    }

    /** Tells a lost host from a frozen process. */
    private static final class ConnectTimeoutException extends SocketTimeoutException {
        private static final long serialVersionUID = 1L;

        private ConnectTimeoutException() {
            super("Connect timed out");
        }
    }

    /** A request to one address. */
    public interface Query<T> {
        T ask(Address address) throws IOException;
    }

    /**
     * Returns the first answer in a {@linkplain SeedWalk walk} over the seeds.
     *
     * @param preferred the addresses to ask before the seeds
     */
    public <T> T askSeeds(Collection<Address> preferred, Query<T> query) throws NoSeedException {
        List<T> found = new ArrayList<>();
        List<NoSeedException> failures = new ArrayList<>();
        Function<Address, SeedAnswer> ask = seed -> {
            try {
                found.add(query.ask(seed));
                return SeedAnswer.of(Kind.NODE, "");
            } catch (IOException e) {
                failures.add(new NoSeedException("no answer from " + seed + ": " + e.getMessage(), seed, e));
                return answerOf(e, "this client");
            }
        };
        SeedWalk.run(preferred, seeds.resolve(), ask, (seed, answer) -> !found.isEmpty());
        if (!found.isEmpty()) {
            return found.get(0);
        }
        // Refused connections are normal, because most of the default ports are unused.
        throw failures.stream()
                .min(Comparator.comparingInt(
                        it -> it.isRejection() ? 0 : it.getCause() instanceof ConnectException ? 2 : 1))
                .orElseGet(() -> new NoSeedException(
                        seeds.answers().stream()
                                .map(it -> it.source() + (it.failure().isEmpty() ? "" : " (" + it.failure() + ")"))
                                .collect(Collectors.joining(", ", "Found no address for ", "")),
                        null,
                        null));
    }

    /**
     * Returns what the failure of a request shows about a seed.
     *
     * @param asker a name such as "this node"
     */
    static SeedAnswer answerOf(IOException failure, String asker) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof WrongKeyException it) {
            return new SeedAnswer(
                    it.isSameCluster ? Kind.REJECTED : Kind.OTHER_CLUSTER, message, null, it.hasReadyPeer);
        } else if (failure instanceof VersionConflictException it) {
            return SeedAnswer.of(Kind.REJECTED, WireVersions.CURRENT.explainConflict(it.theirs, asker));
        } else if (failure instanceof ConnectException) {
            return SeedAnswer.of(Kind.REFUSED, "connection refused");
        } else if (failure instanceof ConnectTimeoutException || failure instanceof NoRouteToHostException) {
            return SeedAnswer.of(Kind.NO_CONNECTION, "no reply");
        }
        return failure instanceof SocketTimeoutException
                ? SeedAnswer.of(Kind.NO_REPLY, "no reply")
                : SeedAnswer.of(Kind.UNUSABLE, message);
    }

    /**
     * Returns the catalog of the first seed that answers. Instances whose host is unusable from
     * this machine are omitted.
     */
    public Catalog catalog() throws NoSeedException {
        return askSeeds(List.of(), this::usableCatalog);
    }

    private Catalog usableCatalog(Address seed) throws IOException {
        ReadOnlyRequest.Selections request = new ReadOnlyRequest.Selections(Optional.empty());
        Answer answer = ask(seed, new Message.ReadRequest(request.encode()));
        return decode(request, answer).catalog().without(it -> !answer.isUsable(it));
    }

    /** Returns what has changed in a seed's catalog. Instances whose host is unusable from this machine are omitted. */
    CatalogUpdate changes(Address seed, ReadOnlyRequest.Changes request) throws IOException {
        Answer answer = ask(seed, new Message.ReadRequest(request.encode()));
        return decode(request, answer).with(answer::isUsable);
    }

    /**
     * Returns all members that a node knows, the node itself first. Instances that are invalid, or
     * whose host is unusable from this machine (such as another machine's loopback address), are
     * omitted.
     *
     * @param node the address that the node advertises
     */
    public List<Member> members(Address node) throws IOException {
        return members(askMember(node, new Message.ViewRequest()));
    }

    /**
     * Returns the same as {@link #members(Address)}, but accepts the answer of any node of the
     * cluster. A seed may be a load balancer or a forwarded port.
     */
    public List<Member> membersOfSeed(Address seed) throws IOException {
        return members(ask(seed, new Message.ViewRequest()));
    }

    private static List<Member> members(Answer answer) throws IOException {
        Map<NodeId, MemberMetadata> metadata = new HashMap<>();
        List<Rumor.StatusRumor> statuses = new ArrayList<>();
        for (Packet part : answer.parts(Message.View.class)) {
            for (Rumor rumor : part.rumors()) {
                if (rumor instanceof Rumor.StatusRumor status) {
                    statuses.add(status);
                } else if (rumor instanceof Rumor.Metadata it) {
                    metadata.put(it.about(), MemberMetadata.read(it));
                }
            }
        }
        MemberDecoder decoder = new MemberDecoder(answer.here(), call -> {});
        for (Rumor.StatusRumor it : statuses) {
            boolean isSuspect = it.status() == MemberStatus.SUSPECT;
            decoder.snapshotChanged(
                    null,
                    new MemberSnapshot(
                            it.about(), it.status(), it.incarnation(), metadata.get(it.about()), isSuspect, false));
        }
        return decoder.members();
    }

    /**
     * Sends a node a request.
     *
     * @param node the address that the node advertises
     */
    public <A> A request(Address node, ReadOnlyRequest<A> request) throws IOException {
        return decode(request, askMember(node, new Message.ReadRequest(request.encode())));
    }

    /** Like {@link #request}, but accepts the answer of any node of the cluster. */
    public <A> A requestFromSeed(Address seed, ReadOnlyRequest<A> request) throws IOException {
        return decode(request, ask(seed, new Message.ReadRequest(request.encode())));
    }

    /**
     * Finds out what a member would meet at the address of a seed. Unlike gossip, this request is answered on its own
     * connection, so the answer also arrives through a TCP load balancer, and if the seed cannot reach the member. Like
     * a member, it uses only the first key.
     *
     * @param self the address that the member advertises
     */
    public SeedAnswer identify(Address seed, Address self) {
        Address node;
        try {
            Message request = new Message.ReadRequest(new ReadOnlyRequest.Details(seed).encode());
            node = ask(seed, request, keys.get().first(), IDENTIFY_CONNECT_MILLIS)
                    .last()
                    .sender()
                    .address();
        } catch (IOException e) {
            return answerOf(e, "this node");
        }
        if (node.equals(self)) {
            return new SeedAnswer(Kind.FORWARDED_TO_SELF, "it leads to this node", node, false);
        }
        if (node.equals(seed) || TcpProbe.once(node.host(), node.port()) == TcpProbe.Result.ACCEPTED) {
            String reason = "it answers, but is no known member, and may be unable to reach this node at " + self;
            return new SeedAnswer(Kind.NODE, reason, node, false);
        }
        String reason = "it advertises %s, which this node cannot reach. Correct the advertised address and port there";
        return new SeedAnswer(Kind.UNUSABLE, reason.formatted(node), node, false);
    }

    private static <A> A decode(ReadOnlyRequest<A> request, Answer answer) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (Packet part : answer.parts(Message.ReadResponse.class)) {
            if (part.message() instanceof Message.ReadResponse reply) {
                content.writeBytes(reply.content());
            }
        }
        return request.decodeResponse(content.toByteArray())
                .orElseThrow(() -> new IOException("invalid answer: " + DropReason.MALFORMED));
    }

    /** Sends a request, and checks that the answer comes from the node that was asked. */
    private Answer askMember(Address node, Message request) throws IOException {
        Answer answer = ask(node, request);
        Address answering = answer.last().sender().address();
        if (!answering.equals(node)) {
            throw new WrongNodeException(node, answering);
        }
        return answer;
    }

    /** Sends a request with one key after the other, until the node accepts one. */
    private Answer ask(Address node, Message request) throws IOException {
        // A node on another machine cannot have this user's key.
        List<EncryptionKey> all = config.security().usesUserKey() && !node.isLoopback()
                ? List.of(EncryptionKey.PLAIN)
                : keys.get().keys();
        // If "plain" were a fallback, an attacker could force plain text by forging refusals.
        List<EncryptionKey> order = Stream.concat(
                        Stream.of(all.get(0)), all.stream().skip(1).filter(it -> it != EncryptionKey.PLAIN))
                .sorted(Comparator.comparing(it -> it.id() != acceptedKey))
                .toList();
        WrongKeyException refused = null;
        for (EncryptionKey key : order) {
            try {
                Answer answer = ask(node, request, key, TIMEOUT_MILLIS);
                acceptedKey = key.id();
                return answer;
            } catch (WrongKeyException e) {
                refused = refused == null ? e : refused;
            }
        }
        throw Objects.requireNonNull(refused);
    }

    /** Sends a request and returns all parts of the answer. */
    private Answer ask(Address node, Message request, EncryptionKey key, int connectMillis) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            try {
                socket.connect(new InetSocketAddress(node.inet(), node.port()), connectMillis);
            } catch (SocketTimeoutException e) {
                throw new ConnectTimeoutException();
            }
            // Put a random number into this client's node id. The answer must echo that number, so
            // an attacker cannot replay an answer that was recorded earlier.
            long generation = random.nextLong(1, NodeId.MAX_GENERATION);
            Address here = Address.of(socket.getLocalAddress(), socket.getLocalPort());
            send(socket, new NodeId(here, generation), request, key);
            List<Packet> parts = new ArrayList<>();
            Packet part;
            do {
                part = readPacket(socket, node, key);
                parts.add(part);
                boolean isFromOneNode = part.sender().equals(parts.get(0).sender());
                if (part.targetGeneration() != generation || !isFromOneNode) {
                    throw unexpected(part);
                }
                checkVersion(part);
            } while (part.message() instanceof Message.Unknown
                    || part.message() instanceof Message.Part it && !it.isLast());
            return new Answer(here, parts);
        } catch (EOFException e) {
            String limit = key.isReadOnly() ? ", or it gets too many read-only requests" : "";
            throw new IOException("it is no node of cluster '" + config.cluster() + "'" + limit, e);
        }
    }

    private void send(Socket socket, NodeId self, Message message, EncryptionKey key) throws IOException {
        PacketWriter writer = new PacketWriter(config.cluster(), WireFormat.MAX_TCP_BYTES);
        writer.begin(self, WireFormat.ANY_GENERATION, message);
        ByteBuffer request;
        synchronized (cipher) {
            cipher.setKeys(keys.get().startingWith(key));
            request = cipher.encrypt(TransportKind.TCP, writer.finish());
        }
        socket.getOutputStream().write(Frame.READ_ONLY.wrap(request).array());
    }

    private Packet readPacket(Socket socket, Address from, EncryptionKey key) throws IOException {
        long deadlineNanos = System.nanoTime() + PACKET_TIMEOUT_NANOS;
        ByteBuffer header = read(socket, 2 * Integer.BYTES, deadlineNanos);
        int preamble = header.getInt();
        int length = header.getInt();
        if (Frame.of(preamble) != Frame.PACKET || length < 0 || length > Frame.MAX_BYTES) {
            throw new IOException("it is no gossip node");
        }
        ByteBuffer packet = read(socket, length, deadlineNanos);
        if (PacketCipher.isRefusal(packet)) {
            throw new WrongKeyException(
                    config,
                    cipher.isOfOwnCluster(packet),
                    PacketCipher.hasReadyPeer(packet),
                    key.id(),
                    PacketCipher.keyId(packet));
        }
        try {
            synchronized (cipher) {
                packet = cipher.decrypt(TransportKind.TCP, packet);
            }
            return reader.read(TransportKind.TCP, from, packet);
        } catch (InvalidPacketException e) {
            if (e.reason() == DropReason.UNKNOWN_KEY) { // the node accepts this key, but encrypts with another one
                throw new WrongKeyException(config, true, false, key.id(), PacketCipher.keyId(packet));
            }
            throw new IOException("invalid answer: " + e.reason(), e);
        }
    }

    private static void checkVersion(Packet part) throws IOException {
        WireVersions theirs = part.header().spoken();
        if (WireVersions.CURRENT.highestCommon(theirs) == WireVersions.NONE) {
            throw new VersionConflictException(part.from(), theirs);
        }
        if (!WireVersions.CURRENT.contains(part.header().version())) {
            throw new IOException("it does not know this request");
        }
    }

    private static ByteBuffer read(Socket socket, int length, long deadlineNanos) throws IOException {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; ) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new SocketTimeoutException("the answer arrives too slowly");
            }
            int count = socket.getInputStream().read(bytes, at, length - at);
            if (count < 0) {
                throw new EOFException();
            }
            at += count;
        }
        return ByteBuffer.wrap(bytes);
    }

    private static IOException unexpected(Packet packet) {
        return new IOException("unexpected answer: " + TextSanitizer.of(packet.message()));
    }

    /**
     * A node's response to one request.
     *
     * @param here the local address of the socket that received the response
     * @param parts the packets of the response, in order
     */
    private record Answer(Address here, List<Packet> parts) {
        boolean isUsable(CatalogEntry entry) {
            return new InstanceHostValidator(entry.node().address(), here)
                    .problem(entry.instance())
                    .isEmpty();
        }

        Packet last() {
            return parts.get(parts.size() - 1);
        }

        /** Returns the packets, if each is the next part of the expected type or is unknown. */
        List<Packet> parts(Class<? extends Message.Part> type) throws IOException {
            int next = 0;
            for (Packet packet : parts) {
                Message message = packet.message();
                boolean isNext = type.isInstance(message) && type.cast(message).part() == next++;
                if (!isNext && !(message instanceof Message.Unknown)) {
                    throw unexpected(packet);
                }
            }
            return parts;
        }
    }
}
