package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.metadata;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two nodes with different views exchange only what differs. */
class SyncTest {
    /** Equal to the limits in {@code SyncResponder}. */
    private static final int REQUESTS_PER_INTERVAL = 1024;

    private static final long BYTES_PER_SECOND = 8L << 20;

    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final int BITS = 6;

    @Test
    void aSyncReplyContainsWhatDiffers() {
        TestNode node = withEqualView();
        node.receiveByTcp(A, differingRequest());
        Message.SyncReply reply = (Message.SyncReply) node.sent.get(0).message();
        assertThat(reply.buckets().cardinality()).isEqualTo(1 << BITS);
        assertThat(node.sentRumors(Rumor.StatusRumor.class)).hasSize(3);
    }

    @Test
    void aNodeThatLacksTheLatestMembersGetsOnlyThese() {
        TestNode node = withEqualView();
        Message.SyncRequest earlierView = requestSync(node);
        List<NodeId> latest = owners(500); // enough to change each bucket
        latest.forEach(owner -> node.receive(A, new Rumor.Alive(owner, 1), metadata(owner, 1, "shop")));
        node.sent.clear();

        node.receiveByTcp(A, earlierView);

        assertThat(node.sentRumors(Rumor.Alive.class))
                .extracting(Rumor::about)
                .containsExactlyInAnyOrderElementsOf(latest);
        assertThat(node.sentRumors(Rumor.Metadata.class)).hasSameSizeAs(latest);
    }

    @Test
    void aSyncRequestWithEqualHashesIsNotAnswered() {
        TestNode node = withEqualView();
        Message.SyncRequest request = requestSync(node);
        node.receiveByTcp(A, request);
        assertThat(node.sent).isEmpty();
    }

    @Test
    void aDifferingMemberIsPingedAgainOnceNoNewRumorsArrive() {
        TestNode node = withEqualView();
        node.receive(B, metadata(B, 4, "shop"));
        node.receive(A, new Message.Pull(42));
        node.sent.clear();
        node.run(310);
        assertThat(node.sent)
                .filteredOn(s -> s.message() instanceof Message.Ping)
                .anyMatch(s -> s.to().equals(A.address()));
    }

    @Test
    void noPingIsNeededIfAnotherMemberHasAnEqualView() {
        TestNode node = withEqualView();
        node.receive(B, metadata(B, 4, "shop"));
        node.receive(A, new Message.Pull(42));
        node.receive(B, new Message.Pull(node.swim.viewHash()));
        node.sent.clear();
        node.run(310);
        assertThat(node.takeSent(Message.Ping.class)).isEmpty();
    }

    @Test
    void aSenderThatNeverAnsweredAProbeGetsTheReplyByTcp() {
        TestNode node = withEqualView();
        node.receive(A, differingRequest());
        assertThat(node.sent).isNotEmpty().allMatch(s -> s.transport() == TransportKind.TCP);
        answerProbe(node, A);
        node.receive(A, differingRequest());
        assertThat(node.sent)
                .singleElement()
                .returns(TransportKind.UDP, TestNode.Sent::transport)
                .returns(A.address(), TestNode.Sent::to);
    }

    @Test
    void suspicionsAreSentWithTheSyncReply() {
        TestNode node = withEqualView();
        Rumor suspicion = new Rumor.Suspect(B, 1, A, NO_REPLY);
        node.receive(A, suspicion);
        node.sent.clear();
        node.receiveByTcp(A, differingRequest());
        assertThat(node.sent)
                .filteredOn(s -> s.message() instanceof Message.Gossip)
                .singleElement()
                .matches(s -> s.rumors().equals(List.of(suspicion)));
    }

    @Test
    void aUdpOnlyRequestFromAnUnprovenAddressIsAnsweredWithAPing() {
        TestNode node = withEqualView();
        Message.SyncRequest request = new Message.SyncRequest(1, 0, true, Collections.nCopies(1 << BITS, (short) 0));
        node.receive(A, request);
        assertThat(node.sent).singleElement().matches(s -> s.message() instanceof Message.Ping);
    }

    @Test
    void syncRequestsAboveTheLimitAreDropped() {
        TestNode node = withEqualView();
        for (int i = 0; i < 2_000; i++) {
            node.receiveByTcp(A, differingRequest());
        }
        assertThat(node.sent.stream().filter(s -> s.message() instanceof Message.SyncReply))
                .hasSize(REQUESTS_PER_INTERVAL);
        assertThat(node.rejections).hasSize(2_000 - REQUESTS_PER_INTERVAL).containsOnly(DropReason.CAPACITY);
    }

    @Test
    void anUnrequestedSyncReplyIsIgnored() {
        TestNode node = withEqualView();
        BitSet all = new BitSet();
        all.set(0, 1 << BITS);
        node.receive(A, new Message.SyncReply(1, BITS, all));
        assertThat(node.sent).isEmpty();
    }

    @Test
    void whatTheOtherNodeLacksIsSentBackOnce() {
        TestNode node = withEqualView();
        node.receive(B, metadata(B, 4, "shop"));
        Message.SyncRequest request = requestSync(node);
        BitSet all = new BitSet();
        all.set(0, request.bucketHashes().size());
        Message.SyncReply reply = new Message.SyncReply(request.salt(), BITS, all);
        node.receive(A, reply, new Rumor.Alive(A, 1), new Rumor.Alive(SELF, 1));
        assertThat(node.sentRumors(Rumor.Alive.class)).containsExactly(new Rumor.Alive(B, 1));
        assertThat(node.sentRumors(Rumor.Metadata.class))
                .extracting(Rumor::about)
                .containsExactlyInAnyOrder(SELF, B);
        node.sent.clear();
        node.receive(A, reply);
        assertThat(node.sent).as("a repeated reply").isEmpty();
    }

    @Test
    void anOutdatedRumorInASyncReplyIsCorrected() {
        TestNode node = withEqualView();
        node.receive(B, new Rumor.Left(B, 1, 0));
        Message.SyncRequest request = requestSync(node);
        node.sent.clear();

        node.receive(A, new Message.SyncReply(request.salt(), BITS, new BitSet()), new Rumor.Alive(B, 1));

        assertThat(node.sentRumors(Rumor.Left.class)).extracting(Rumor::about).containsExactly(B);
    }

    @Test
    void aSeedBecomesAMemberOnlyWithItsSyncReply() {
        TestNode node = TestNode.withMembers();

        node.receive(A, new Message.Pull(42));
        Message.SyncRequest request = node.takeSent(Message.SyncRequest.class).get(0);
        assertThat(node.swim.peers()).isZero();

        node.receive(A, new Message.SyncReply(request.salt(), BITS, new BitSet()), new Rumor.Alive(A, 1));
        assertThat(node.swim.peers()).isOne();
    }

    @Test
    void metadataRequestedManyTimesIsSentOnce() {
        TestNode node = withEqualView();
        node.receive(B, metadata(B, 4, "shop"));
        node.sent.clear();
        node.receiveByTcp(A, new Message.MetadataRequest(Collections.nCopies(10_000, B)));
        assertThat(node.sentRumors(Rumor.Metadata.class)).hasSize(1);
    }

    @Test
    void aMetadataRequestIsAnsweredUpToTheByteLimit() {
        TestNode node = withEqualView();
        List<NodeId> owners = owners(150);
        owners.forEach(owner -> node.receive(owner, largeMetadata(owner)));
        node.sent.clear();
        node.receiveByTcp(A, new Message.MetadataRequest(owners));
        assertThat(sentMetadataBytes(node)).isBetween(BYTES_PER_SECOND / 2, BYTES_PER_SECOND);
    }

    @Test
    void metadataThatDoesNotFitIntoASyncReplyIsAnnounced() {
        TestNode node = withEqualView();
        List<NodeId> neighbours = IntStream.range(100, 100_000)
                .mapToObj(i -> nodeId(i, 100))
                .filter(id -> TrackedMember.hash(id.address()) >>> 64 - BITS == 7)
                .limit(17)
                .toList();
        neighbours.forEach(owner -> node.receive(owner, largeMetadata(owner)));
        node.sent.clear();
        node.receiveByTcp(A, new Message.SyncRequest(1, 0, false, Collections.nCopies(1 << BITS, (short) 1)));
        assertThat(node.sentRumors(Rumor.StatusRumor.class))
                .extracting(Rumor::about)
                .containsAll(neighbours);
        // The metadata of a bucket may fill half a TCP packet. That is enough for 16 members.
        assertThat(node.sentRumors(Rumor.Metadata.class))
                .extracting(Rumor::about)
                .filteredOn(neighbours::contains)
                .isEqualTo(neighbours.subList(0, 16));
        assertThat(node.sentRumors(Rumor.MetadataVersion.class))
                .extracting(Rumor::about)
                .isEqualTo(neighbours.subList(16, 17));
    }

    @Test
    void whatIsSentBackStaysBelowTheByteLimit() {
        TestNode node = withEqualView();
        List<NodeId> owners = owners(150);
        owners.forEach(owner -> node.receive(owner, largeMetadata(owner)));
        node.runWithReplies(6_000); // until the cluster no longer counts as growing
        receiveEmptyReply(node, requestSync(node));
        assertThat(sentMetadataBytes(node)).isBetween(BYTES_PER_SECOND / 2, BYTES_PER_SECOND);
        assertThat(node.sentRumors(Rumor.MetadataVersion.class))
                .as("announced instead of sent")
                .hasSizeGreaterThan(10);
        assertThat(node.sentRumors(Rumor.Alive.class)).extracting(Rumor::about).containsAll(owners);
    }

    @Test
    void aRepeatedSyncReplyIsNotAnsweredWithSuspicions() {
        TestNode node = withEqualView();
        node.receive(A, new Rumor.Suspect(B, 1, A, NO_REPLY));
        Message.SyncRequest request = requestSync(node);
        receiveEmptyReply(node, request);
        assertThat(node.sentRumors(Rumor.Suspect.class)).isNotEmpty();
        node.sent.clear();
        receiveEmptyReply(node, request);
        assertThat(node.sent).isEmpty();
    }

    @Test
    void aUdpOnlyRequestUsesTheSmallestBuckets() {
        TestNode node = TestNode.withMembers();

        node.receive(A, new Message.Pull(42));
        node.run(2_000);
        node.receive(A, new Message.Pull(42));
        assertThat(node.takeSent(Message.SyncRequest.class))
                .filteredOn(Message.SyncRequest::isUdpOnly)
                .isNotEmpty()
                .allMatch(request -> request.bucketHashes().size() == 1 << WireFormat.MAX_BUCKET_BITS);
    }

    @Test
    void aLargeViewIsSentByUdpInSmallBuckets() {
        TestNode node = withEqualView();
        for (NodeId member : owners(3_000)) {
            node.receive(A, new Rumor.Alive(member, 1), metadata(member, 1, "shop"));
        }
        answerProbe(node, A);
        node.receive(A, new Message.SyncRequest(1, 0, true, Collections.nCopies(512, (short) 0)));
        assertThat(node.sent)
                .isNotEmpty()
                .allMatch(s -> s.transport() == TransportKind.UDP)
                .hasSize(4);
        assertThat(node.sentRumors(Rumor.Alive.class)).hasSizeGreaterThan(100);
    }

    /** Returns the sync request that a node sends once no new rumors arrive. */
    private static Message.SyncRequest requestSync(TestNode node) {
        node.run(400);
        node.sent.clear();
        node.receive(A, new Message.Ping(5, 42, 0));
        return node.takeSent(Message.SyncRequest.class).get(0);
    }

    private static void receiveEmptyReply(TestNode node, Message.SyncRequest request) {
        BitSet all = new BitSet();
        all.set(0, request.bucketHashes().size());
        int bits = Integer.numberOfTrailingZeros(request.bucketHashes().size());
        node.receive(A, new Message.SyncReply(request.salt(), bits, all));
    }

    private static long sentMetadataBytes(TestNode node) {
        return node.sentRumors(Rumor.Metadata.class).stream()
                .mapToLong(metadata -> metadata.content().length)
                .sum();
    }

    private static List<NodeId> owners(int count) {
        return IntStream.range(100, 100 + count).mapToObj(i -> nodeId(i, 100)).toList();
    }

    /** Returns metadata just below the size limit. */
    private static Rumor.Metadata largeMetadata(NodeId owner) {
        SortedMap<String, String> text = new TreeMap<>();
        for (String key : List.of("a", "b", "c")) {
            text.put(key, "x".repeat(1_024));
        }
        List<Instance> instances = IntStream.range(0, 20)
                .mapToObj(i -> Instance.of("shop", "i" + i, "h", 1).withMetadata(text))
                .toList();
        NodeMetadata metadata = new NodeMetadata(1, new TreeMap<>(), instances);
        return new Rumor.Metadata(owner, 1, TestRecords.encode(metadata));
    }

    /** Returns a node that knows A and B, and whose view equals that of A. */
    private static TestNode withEqualView() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        node.sent.clear();
        return node;
    }

    /** Returns a request whose hashes differ in all buckets. */
    private static Message.SyncRequest differingRequest() {
        return new Message.SyncRequest(1, 3, false, Collections.nCopies(1 << BITS, (short) 0x5a5a));
    }

    /** Lets a member answer a probe, which proves its address. */
    private static void answerProbe(TestNode node, NodeId member) {
        node.sent.clear();
        node.swim.checkNow(node.now, member.address());
        List<Message.Ping> pings = node.takeSent(Message.Ping.class);
        node.receive(member, new Message.Ack(pings.get(0).sequence(), node.swim.viewHash(), 0));
        node.sent.clear();
    }
}
