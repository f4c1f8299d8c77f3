package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.records.InstanceCodec;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic.Ages;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request that a read-only client sends to a node, together with the format of its response. The
 * protocol carries both as opaque bytes.
 *
 * <p>Each request and each part of a response is a {@link Codec#group}, so a later release can add
 * fields at its end.
 *
 * @param <R> the type of the response
 */
public sealed interface ReadOnlyRequest<R> {
    /** Maximum size of an encoded response, in bytes. */
    int MAX_RESPONSE_BYTES = 256 << 20;

    /**
     * Encodes this request if the codec is writing, or decodes one of this type if it is reading.
     */
    default ReadOnlyRequest<R> readOrWrite(Codec codec) {
        return this;
    }

    /** Encodes a response if the codec is writing, or decodes one if it is reading. */
    R readOrWrite(Codec codec, R response);

    /** Returns a placeholder, which the codec needs as an argument while it reads a response. */
    R anyResponse();

    default byte[] encode() {
        return Codec.toBytes(Limits.PAYLOAD_BYTES, out -> readOrWriteAny(out, this));
    }

    /** Decodes a request. Returns empty if it is malformed, or if only a later release knows it. */
    static Optional<ReadOnlyRequest<?>> decode(byte[] bytes) {
        try {
            Codec in = Codec.reader(ByteBuffer.wrap(bytes));
            return Optional.ofNullable(readOrWriteAny(in, new Report()));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static @Nullable ReadOnlyRequest<?> readOrWriteAny(Codec codec, ReadOnlyRequest<?> request) {
        // The position determines a request's tag on the wire, so new ones must be added at the
        // end.
        List<ReadOnlyRequest<?>> kinds = List.of(
                new Traffic(),
                new Details(Codec.ANY_NODE.address()),
                new Terminated(),
                new Report(),
                new Selections(Optional.empty()),
                new Calls(0),
                new Diagnose(),
                new Changes(List.of()));
        return codec.oneOf(kinds, request, (it, fields) -> it.readOrWrite(fields));
    }

    default byte[] encodeResponse(R response) {
        return Codec.toBytes(MAX_RESPONSE_BYTES, out -> readOrWrite(out, response));
    }

    /** Decodes a response to this request, or returns empty if it is malformed. */
    default Optional<R> decodeResponse(byte[] bytes) {
        try {
            return Optional.of(readOrWrite(Codec.reader(ByteBuffer.wrap(bytes)), anyResponse()));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Asks when the node last exchanged packets with other members. The response includes all members that have left a
     * ping unanswered.
     *
     * @param latest for each transport, how many of the members that the node has last heard from are wanted too
     * @param members further members that are wanted
     */
    record Traffic(int latest, List<Address> members) implements ReadOnlyRequest<List<MemberTraffic>> {
        private static final MemberTraffic.Ages NEVER = new MemberTraffic.Ages(null, null);

        /** Asks about all members. */
        public Traffic() {
            this(Integer.MAX_VALUE, List.of());
        }

        @Override
        public Traffic readOrWrite(Codec codec) {
            return (codec.isReading() ? codec.hasRemaining() : !equals(new Traffic()))
                    ? new Traffic(codec.count(latest), codec.list(members, Codec.ANY_NODE.address(), codec::address))
                    : this;
        }

        /** Returns the part of a node's traffic that this request asks for. */
        public List<MemberTraffic> select(List<MemberTraffic> all) {
            Set<Address> wanted = new HashSet<>(members);
            for (var ages : List.<Function<MemberTraffic, Ages>>of(MemberTraffic::udp, MemberTraffic::tcp)) {
                Stream<MemberTraffic> sorted = all.stream().sorted(Comparator.comparing(ages, Ages.LATEST_FIRST));
                sorted.limit(latest).forEach(it -> wanted.add(it.member().address()));
            }
            return all.stream()
                    .filter(it -> wanted.contains(it.member().address()) || it.isUnanswered())
                    .toList();
        }

        @Override
        public List<MemberTraffic> readOrWrite(Codec codec, List<MemberTraffic> response) {
            return codec.groups(
                    response,
                    new MemberTraffic(Codec.ANY_NODE, NEVER, NEVER),
                    (group, it) -> new MemberTraffic(
                            group.node(it.member()),
                            group.group(ages -> readOrWrite(ages, it.udp())),
                            group.group(ages -> readOrWrite(ages, it.tcp()))));
        }

        private static MemberTraffic.Ages readOrWrite(Codec codec, MemberTraffic.Ages ages) {
            return new MemberTraffic.Ages(age(codec, ages.sinceUnanswered()), age(codec, ages.sinceReceived()));
        }

        /** Reads or writes a duration as milliseconds plus 1, so that 0 can stand for null. */
        private static @Nullable Duration age(Codec codec, @Nullable Duration age) {
            long value = codec.varint(age == null ? 0 : age.toMillis() + 1);
            return value == 0 ? null : Duration.ofMillis(value - 1);
        }

        @Override
        public List<MemberTraffic> anyResponse() {
            return List.of();
        }
    }

    /**
     * Asks for the status and history of a member. The response is empty if the node knows no member at that address.
     */
    record Details(Address member) implements ReadOnlyRequest<Optional<MemberDetails>> {
        @Override
        public Details readOrWrite(Codec codec) {
            return new Details(codec.address(member));
        }

        @Override
        public Optional<MemberDetails> readOrWrite(Codec codec, Optional<MemberDetails> response) {
            return Optional.ofNullable(codec.optional(
                    response.orElse(null),
                    new MemberDetails(Codec.ANY_NODE, MemberStatus.ALIVE, List.of()),
                    it -> new MemberDetails(
                            codec.node(it.member()),
                            codec.constant(it.status(), MemberStatus.SUSPECT),
                            steps(codec, it.history()))));
        }

        private static List<MemberDetails.Step> steps(Codec codec, List<MemberDetails.Step> steps) {
            return codec.groups(
                    steps,
                    new MemberDetails.Step(Instant.EPOCH, false, ""),
                    (group, it) -> new MemberDetails.Step(
                            Instant.ofEpochMilli(group.int64(it.at().toEpochMilli())),
                            group.flag(it.isRestart()),
                            group.text(it.text(), MAX_RESPONSE_BYTES)));
        }

        @Override
        public Optional<MemberDetails> anyResponse() {
            return Optional.empty();
        }
    }

    /**
     * Asks which instances the node has seen stop, crash or deregister in the last hour. The
     * response lists the oldest first, has the times of the node's clock, and omits the instances'
     * metadata.
     */
    record Terminated() implements ReadOnlyRequest<List<TerminatedInstance>> {
        @Override
        public List<TerminatedInstance> readOrWrite(Codec codec, List<TerminatedInstance> response) {
            TerminatedInstance any = new TerminatedInstance(
                    Codec.ANY_NODE, InstanceCodec.ANY_INSTANCE, TerminatedInstance.Cause.UNKNOWN, Instant.EPOCH, null);
            return codec.groups(response, any, Terminated::instance);
        }

        private static TerminatedInstance instance(Codec codec, TerminatedInstance ended) {
            Instance instance = ended.instance().withMetadata(Map.of());
            return new TerminatedInstance(
                    codec.node(ended.node()),
                    InstanceCodec.readOrWrite(codec, instance).withMetadata(Map.of()),
                    codec.constant(ended.cause(), TerminatedInstance.Cause.UNKNOWN),
                    Instant.ofEpochMilli(codec.int64(ended.at().toEpochMilli())),
                    codec.optional(
                            ended.evidence(),
                            FailureEvidence.NO_REPLY,
                            it -> codec.constant(it, FailureEvidence.NO_REPLY)));
        }

        @Override
        public List<TerminatedInstance> anyResponse() {
            return List.of();
        }
    }

    /** Asks the node about itself. */
    record Report() implements ReadOnlyRequest<NodeReport> {
        @Override
        public NodeReport readOrWrite(Codec codec, NodeReport response) {
            return new NodeReport(
                    codec.texts(response.settings()),
                    codec.groups(
                            response.unreachable(),
                            InstanceCodec.ANY_INSTANCE.key(),
                            (group, it) -> new Instance.Key(
                                    group.text(it.service(), Limits.VALUE_BYTES), group.name(it.id()))),
                    codec.list(response.notes(), "", it -> codec.text(it, MAX_RESPONSE_BYTES)));
        }

        @Override
        public NodeReport anyResponse() {
            return new NodeReport(new TreeMap<>(), List.of(), List.of());
        }
    }

    /**
     * Asks for the node's catalog, with the state of each instance and the selection of each
     * service.
     *
     * @param service the only name whose instances and selection are wanted, or empty for all
     * @param known 0, or the {@linkplain NodeSelections#hash hash} of the instances and selections that the asker
     *     has. The response then lists no members and no names of services, and no instances if the node has the same
     */
    record Selections(Optional<String> service, long known) implements ReadOnlyRequest<NodeSelections> {
        public Selections(Optional<String> service) {
            this(service, 0);
        }

        @Override
        public Selections readOrWrite(Codec codec) {
            return new Selections(
                    Optional.ofNullable(codec.optional(service.orElse(null), "", it -> CatalogCodec.name(codec, it))),
                    (codec.isReading() ? codec.hasRemaining() : known != 0) ? codec.int64(known) : 0);
        }

        /** Returns the response of a node. */
        public NodeSelections select(List<Member> members, Catalog catalog) {
            NodeSelections all = NodeSelections.of(known == 0 ? members : List.of(), catalog, service);
            return known == 0 ? all : all.unlessKnown(known);
        }

        @Override
        public NodeSelections readOrWrite(Codec codec, NodeSelections response) {
            return new NodeSelections(
                    codec.list(response.live(), Codec.ANY_NODE.address(), codec::address),
                    CatalogCodec.readOrWrite(codec, response.catalog()));
        }

        @Override
        public NodeSelections anyResponse() {
            return NodeSelections.of(List.of(), CatalogSnapshot.empty(), Optional.empty());
        }
    }

    /**
     * Asks which services the node's application calls, and for the outcomes of these calls. Only a node with the
     * module for calls answers, and only that module knows the format of the response.
     *
     * @param phase aligns the time buckets of different nodes: a bucket boundary lies this many seconds in the past
     */
    record Calls(int phase) implements ReadOnlyRequest<byte[]> {

        @Override
        public Calls readOrWrite(Codec codec) {
            return new Calls(codec.count(phase));
        }

        @Override
        public byte[] readOrWrite(Codec codec, byte[] response) {
            return codec.content(response);
        }

        @Override
        public byte[] anyResponse() {
            return new byte[0];
        }
    }

    /**
     * Asks what is wrong in the cluster. A node with the module for calls asks the members for their calls, and its
     * event loop does not wait for them. The response is empty until they have answered, so the client repeats the
     * request.
     */
    record Diagnose() implements ReadOnlyRequest<Optional<Diagnosis>> {
        @Override
        public Optional<Diagnosis> readOrWrite(Codec codec, Optional<Diagnosis> response) {
            return Optional.ofNullable(
                    codec.optional(response.orElse(null), new Diagnosis(List.of(), null), it -> it.readOrWrite(codec)));
        }

        @Override
        public Optional<Diagnosis> anyResponse() {
            return Optional.empty();
        }
    }

    /**
     * Asks for the parts of the catalog that differ from those of the client.
     *
     * @param hashes the hash of each of the client's buckets
     */
    record Changes(List<Long> hashes) implements ReadOnlyRequest<CatalogUpdate> {
        @Override
        public Changes readOrWrite(Codec codec) {
            List<Long> copy = codec.list(hashes, 0L, codec::int64);
            Codec.check(copy.size() == CatalogUpdate.BUCKETS, DropReason.MALFORMED);
            return new Changes(copy);
        }

        @Override
        public CatalogUpdate readOrWrite(Codec codec, CatalogUpdate response) {
            return response.readOrWrite(codec);
        }

        @Override
        public CatalogUpdate anyResponse() {
            return new CatalogUpdate(Codec.ANY_NODE, false, false, Duration.ZERO, List.of(), List.of());
        }
    }
}
