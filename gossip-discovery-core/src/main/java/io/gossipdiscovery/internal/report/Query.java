package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.records.InstanceCodec;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A question that a read-only client asks a node, together with the format of its answer. The
 * protocol carries both as opaque bytes.
 *
 * <p>Each question and each part of an answer is a {@link Codec#group}, so a later release can add
 * fields at its end.
 *
 * @param <A> the type of the answer
 */
public sealed interface Query<A> {
    /** Maximum size of an encoded answer, in bytes. */
    int MAX_ANSWER_BYTES = 256 << 20;

    /** Encodes this query if the codec is writing, or decodes one of this type if it is reading. */
    default Query<A> readOrWrite(Codec codec) {
        return this;
    }

    /** Encodes an answer if the codec is writing, or decodes one if it is reading. */
    A readOrWrite(Codec codec, A answer);

    /** Returns a placeholder, which the codec needs as an argument while it reads an answer. */
    A anyAnswer();

    default byte[] encode() {
        return Codec.toBytes(Limits.PAYLOAD_BYTES, out -> readOrWriteAny(out, this));
    }

    /** Decodes a query. Returns empty if it is malformed, or if only a later release knows it. */
    static Optional<Query<?>> decode(byte[] bytes) {
        try {
            Codec in = Codec.reader(ByteBuffer.wrap(bytes));
            return Optional.ofNullable(readOrWriteAny(in, new Report()));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static @Nullable Query<?> readOrWriteAny(Codec codec, Query<?> query) {
        // The position determines a query's tag on the wire, so new ones must be added at the end.
        List<Query<?>> kinds =
                List.of(
                        new Traffic(),
                        new Details(Codec.ANY_NODE.address()),
                        new Ended(),
                        new Report(),
                        new Routes(Optional.empty()));
        return codec.oneOf(kinds, query, (it, fields) -> it.readOrWrite(fields));
    }

    default byte[] encodeAnswer(A answer) {
        return Codec.toBytes(MAX_ANSWER_BYTES, out -> readOrWrite(out, answer));
    }

    /** Decodes an answer to this query, or returns empty if it is malformed. */
    default Optional<A> decodeAnswer(byte[] bytes) {
        try {
            return Optional.of(readOrWrite(Codec.reader(ByteBuffer.wrap(bytes)), anyAnswer()));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Asks when the node last exchanged packets with each of the other members. */
    record Traffic() implements Query<List<MemberTraffic>> {
        private static final MemberTraffic.Ages NEVER = new MemberTraffic.Ages(null, null);

        @Override
        public List<MemberTraffic> readOrWrite(Codec codec, List<MemberTraffic> answer) {
            return codec.groups(
                    answer,
                    new MemberTraffic(Codec.ANY_NODE, NEVER, NEVER),
                    (group, it) ->
                            new MemberTraffic(
                                    group.node(it.member()),
                                    group.group(ages -> readOrWrite(ages, it.udp())),
                                    group.group(ages -> readOrWrite(ages, it.tcp()))));
        }

        private static MemberTraffic.Ages readOrWrite(Codec codec, MemberTraffic.Ages ages) {
            return new MemberTraffic.Ages(
                    age(codec, ages.sinceUnanswered()), age(codec, ages.sinceReceived()));
        }

        /** Reads or writes a duration as milliseconds plus 1, so that 0 can stand for null. */
        private static @Nullable Duration age(Codec codec, @Nullable Duration age) {
            long value = codec.varint(age == null ? 0 : age.toMillis() + 1);
            return value == 0 ? null : Duration.ofMillis(value - 1);
        }

        @Override
        public List<MemberTraffic> anyAnswer() {
            return List.of();
        }
    }

    /** Asks what the node remembers about a member. The answer is empty if it knows none there. */
    record Details(Address member) implements Query<Optional<MemberDetails>> {
        @Override
        public Details readOrWrite(Codec codec) {
            return new Details(codec.address(member));
        }

        @Override
        public Optional<MemberDetails> readOrWrite(Codec codec, Optional<MemberDetails> answer) {
            return Optional.ofNullable(
                    codec.optional(
                            answer.orElse(null),
                            new MemberDetails(Codec.ANY_NODE, MemberStatus.ALIVE, List.of()),
                            it ->
                                    new MemberDetails(
                                            codec.node(it.member()),
                                            codec.constant(it.status(), MemberStatus.SUSPECT),
                                            steps(codec, it.history()))));
        }

        private static List<MemberDetails.Step> steps(Codec codec, List<MemberDetails.Step> steps) {
            return codec.groups(
                    steps,
                    new MemberDetails.Step(Instant.EPOCH, false, ""),
                    (group, it) ->
                            new MemberDetails.Step(
                                    Instant.ofEpochMilli(group.int64(it.at().toEpochMilli())),
                                    group.flag(it.isRestart()),
                                    group.text(it.text(), MAX_ANSWER_BYTES)));
        }

        @Override
        public Optional<MemberDetails> anyAnswer() {
            return Optional.empty();
        }
    }

    /**
     * Asks which instances the node has seen stop, crash or deregister in the last hour. The answer
     * lists the oldest first, has the times of the node's clock, and omits the instances' metadata.
     */
    record Ended() implements Query<List<EndedInstance>> {
        @Override
        public List<EndedInstance> readOrWrite(Codec codec, List<EndedInstance> answer) {
            EndedInstance any =
                    new EndedInstance(
                            Codec.ANY_NODE,
                            InstanceCodec.ANY_INSTANCE,
                            EndedInstance.Cause.UNKNOWN,
                            Instant.EPOCH,
                            null);
            return codec.groups(answer, any, Ended::instance);
        }

        private static EndedInstance instance(Codec codec, EndedInstance ended) {
            Instance instance = ended.instance().withMetadata(Map.of());
            return new EndedInstance(
                    codec.node(ended.node()),
                    InstanceCodec.readOrWrite(codec, instance).withMetadata(Map.of()),
                    codec.constant(ended.cause(), EndedInstance.Cause.UNKNOWN),
                    Instant.ofEpochMilli(codec.int64(ended.at().toEpochMilli())),
                    codec.optional(
                            ended.evidence(),
                            FailureEvidence.NO_REPLY,
                            it -> codec.constant(it, FailureEvidence.NO_REPLY)));
        }

        @Override
        public List<EndedInstance> anyAnswer() {
            return List.of();
        }
    }

    /** Asks the node about itself. */
    record Report() implements Query<NodeReport> {
        @Override
        public NodeReport readOrWrite(Codec codec, NodeReport answer) {
            return new NodeReport(
                    codec.texts(answer.settings()),
                    codec.groups(
                            answer.unreachable(),
                            InstanceCodec.ANY_INSTANCE.key(),
                            (group, it) ->
                                    new Instance.Key(
                                            group.text(it.service(), Limits.VALUE_BYTES),
                                            group.name(it.id()))),
                    codec.list(answer.notes(), "", it -> codec.text(it, MAX_ANSWER_BYTES)));
        }

        @Override
        public NodeReport anyAnswer() {
            return new NodeReport(new TreeMap<>(), List.of(), List.of());
        }
    }

    /**
     * Asks for the node's catalog, with the state of each instance and the route of each service.
     *
     * @param service the only name whose instances and route are wanted, or empty for all
     */
    record Routes(Optional<String> service) implements Query<NodeRoutes> {
        @Override
        public Routes readOrWrite(Codec codec) {
            return new Routes(
                    Optional.ofNullable(
                            codec.optional(
                                    service.orElse(null), "", it -> CatalogCodec.name(codec, it))));
        }

        @Override
        public NodeRoutes readOrWrite(Codec codec, NodeRoutes answer) {
            return new NodeRoutes(
                    codec.list(answer.live(), Codec.ANY_NODE.address(), codec::address),
                    CatalogCodec.readOrWrite(codec, answer.catalog()));
        }

        @Override
        public NodeRoutes anyAnswer() {
            return NodeRoutes.of(List.of(), CatalogSnapshot.empty(), Optional.empty());
        }
    }
}
