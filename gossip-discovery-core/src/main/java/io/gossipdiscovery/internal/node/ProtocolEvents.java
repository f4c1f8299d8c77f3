package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.swim.runtime.TransportFault;
import io.gossipdiscovery.internal.transport.ProtocolDriver;
import io.gossipdiscovery.model.Address;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Passes what the protocol reports to the parts of a node that do not listen themselves. Runs on the event loop. */
record ProtocolEvents(Node node) implements ProtocolDriver.Owner, SwimListener {
    private static final Logger log = BackgroundLog.getLogger(Node.class);

    @Override
    public void iterationEnded(Swim swim) {
        node.view.publish(swim);
        node.messaging.iterationEnded(swim);
        if (swim.joinState().hasPeer()) {
            node.addressChoice.peerFound();
        }
        node.join().update(swim.expectsMembers(), swim.hasViewOfPeer(), swim.reachedBy());
        if (swim.hasViewOfPeer() && node.joined.complete(null)) {
            Address self = node.self().address();
            log.info("Node {} joined cluster '{}' and knows {} members so far", self, node.cluster(), swim.peers() + 1);
        }
        node.started.complete(null);
        node.problems.update(System.nanoTime());
    }

    @Override
    public Optional<byte[]> readOnlyRequestReceived(Swim swim, byte[] request) {
        return ReadOnlyRequestHandler.answer(node, request, swim::traffic);
    }

    @Override
    public void askedForId(Address from) {
        node.addressChoice.contactedBy(from);
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        if (reason == DropReason.CLUSTER) {
            node.join().soughtByOtherCluster();
        }
    }

    @Override
    public void transportFaultChanged(@Nullable TransportFault fault) {
        node.runtimes.newest().decoder().describe(fault, node.announcer()::announce);
    }

    @Override
    public void leaveCompleted() {
        // The protocol calls this method, and flush() may call back into the protocol, which is not reentrant.
        node.supervisor.command((swim, now) -> {
            node.supervisor.runtime().transport().flush();
            node.leaveSent.complete(null);
        });
    }
}
