package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.swim.TestContext.advance;
import static io.gossipdiscovery.internal.swim.TestContext.nodeId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.TestContext;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A node that cannot send for a while can help again afterwards. */
class IndirectProbesTest implements SwimListener {
    private static final NodeId REQUESTER = nodeId(2, 100);
    private static final NodeId TARGET = nodeId(3, 100);

    private final SwimContext context = TestContext.of(NodeConfig.lan(), this, this::sendPacket);
    private final IndirectProbes probes = probes();
    private boolean isBroken;
    private int rejected;
    private int packets;

    @Test
    void aRequestIsForgottenInTimeIfThePingCannotBeSent() {
        isBroken = true;
        for (int i = 0; i < IndirectProbes.CAPACITY; i++) {
            assertThatThrownBy(this::request).isInstanceOf(IllegalStateException.class);
        }
        request();
        assertThat(rejected).isEqualTo(1);
        isBroken = false;
        advance(context, 1_000); // sends the nacks
        advance(context, 4_000); // ends the wait for late acks
        request();
        assertThat(rejected).isEqualTo(1);
    }

    @Test
    void aRequestIsForgottenInTimeIfTheNackCannotBeSent() {
        for (int i = 0; i < IndirectProbes.CAPACITY; i++) {
            request();
        }
        isBroken = true;
        for (int i = 0; i < IndirectProbes.CAPACITY; i++) {
            assertThatThrownBy(() -> advance(context, 200)).isInstanceOf(IllegalStateException.class);
        }
        isBroken = false;
        advance(context, 5_000);
        request();
        assertThat(rejected).isZero();
    }

    @Test
    void aReplyIsPassedOnAsLongAsTheRequesterMayWait() {
        request();
        advance(context, 3_000);
        int before = packets;
        probes.handleAck(new Random(1).nextLong()); // the first number of the context
        assertThat(packets).isEqualTo(before + 1);
    }

    private void request() {
        Message.PingRequest request = new Message.PingRequest(7, TARGET);
        probes.handleRequest(
                new Packet(
                        TransportKind.UDP,
                        REQUESTER.address(),
                        new Packet.Header(1, WireVersions.CURRENT, REQUESTER, 1),
                        request,
                        List.of()),
                request);
    }

    private void sendPacket() {
        packets++;
        if (isBroken) {
            throw new IllegalStateException("no memory for a packet");
        }
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        rejected++;
    }

    private IndirectProbes probes() {
        Membership membership = new Membership(context, nodeId(1, 1));
        membership.localMember().start(List.of());
        membership.findOrAdd(REQUESTER);
        membership.findOrAdd(TARGET);
        PacketSender sender = new PacketSender(context, membership.members());
        return new IndirectProbes(context, membership.members(), sender);
    }
}
