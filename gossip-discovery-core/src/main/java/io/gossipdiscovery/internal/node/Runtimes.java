package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.node.supervisor.Supervisor;
import io.gossipdiscovery.internal.transport.EncryptedTransport;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.encryption.KeyWarnings;
import io.gossipdiscovery.model.NodeId;

/** Creates the runtime of a node's protocol, and a replacement whenever the {@link Supervisor} asks for one. */
final class Runtimes implements Supervisor.Owner {
    private final Node node;
    private final KeyWarnings keyWarnings;

    /** Whether a runtime failed before all members had acknowledged its events. Only the supervisor's thread uses it. */
    private boolean hasLostEvents;

    private volatile ProtocolRuntime newest;

    Runtimes(Node node, KeyWarnings keyWarnings, NodeId self, EventLoopThread eventLoop, Transport transport) {
        this.node = node;
        this.keyWarnings = keyWarnings;
        newest = create(self, eventLoop, transport);
    }

    /** Returns the latest runtime. During a restart, it already runs while the supervisor still has the failed one. */
    ProtocolRuntime newest() {
        return newest;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing is left to do if logging fails
    private ProtocolRuntime create(NodeId self, EventLoopThread eventLoop, Transport transport) {
        eventLoop.rename("gossip-" + transport.port());
        eventLoop.firstFailure().thenAccept(WarningLogger::logFailure);
        Transport encrypted = new EncryptedTransport(transport, node.cipher, keyWarnings, node.join()::hasReadyPeer);
        return new ProtocolRuntime(node.config(), self, eventLoop, encrypted, node.listeners, node.events);
    }

    @Override
    public ProtocolRuntime replace(ProtocolRuntime failed) {
        hasLostEvents |= node.messaging.hasUnconfirmedEvents();
        node.messaging.reset();
        node.waits.cancelAll();
        node.services.stopWaiting();
        EventLoopThread eventLoop = EventLoopThread.open(node.counters());
        try {
            int port = failed.transport().port();
            Transport transport = node.bind.bindAgain(node.network, eventLoop, port);
            NodeId self = node.newId(transport);
            node.services.moveTo(self.address());
            newest = create(self, eventLoop, transport);
            newest.startAfter(node.members(), hasLostEvents);
            return newest;
        } catch (RuntimeException | Error e) {
            eventLoop.close();
            throw e;
        }
    }

    @Override
    public void replaced() {
        node.services.publishAgain();
        node.callers().pings().reset();
        node.searchSeeds();
    }

    @Override
    public void checked() {
        node.addressChoice.checkPresence();
    }
}
