package io.gossipdiscovery.internal.node.supervisor;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.ProtocolDriver;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The parts of a node that are replaced together after a fatal error: the event loop, its sockets
 * and the state of the protocol. Each runtime has a node id of its own. Thread-safe.
 */
public final class ProtocolRuntime {
    private final EventLoopThread eventLoop;
    private final Transport transport;
    private final NodeId self;
    private final List<SwimListener> listeners;
    private final List<MetadataRecord> firstRecords;
    private final MemberDecoder decoder;
    private final Swim swim;
    private final ProtocolDriver driver;

    /** An operation on the {@link Swim} state machine, which runs on the event loop. */
    @FunctionalInterface
    public interface Command {
        void run(Swim swim, long nowNanos);
    }

    /**
     * Creates a runtime that does nothing before {@link #start}.
     *
     * @param listeners must not change after the start
     */
    public ProtocolRuntime(
            NodeConfig config,
            NodeId self,
            EventLoopThread eventLoop,
            Transport transport,
            List<SwimListener> listeners,
            ProtocolDriver.Owner owner) {
        this.eventLoop = eventLoop;
        this.transport = transport;
        this.self = self;
        this.listeners = listeners;
        Random random = new Random(new SecureRandom().nextLong());
        firstRecords = new RecordEncoder(config.labels()).first();
        decoder = new MemberDecoder(self.address(), this::notifyListeners);
        swim = new Swim(self, config, WireVersions.CURRENT, RecordCodec.HINTS, random, transport, decoder);
        driver = new ProtocolDriver(eventLoop, transport, swim, this::notifyListeners, owner);
    }

    /** Starts the protocol with the records of its first announcement. */
    public void start(List<MetadataRecord> records) {
        driver.start(records);
    }

    /**
     * Starts this runtime as the replacement for one that has failed. Listeners are notified as if
     * the node were rejoining the cluster.
     *
     * @param known the members that the failed runtime knew, itself first
     * @param hasLostEvents whether the failed runtime had published events that some members may
     *     not have received
     */
    public void startAfter(List<Member> known, boolean hasLostEvents) {
        driver.command(now -> notifyListeners(listener -> reset(listener, known)));
        driver.start(firstRecords);
        List<NodeId> peers = known.stream()
                .skip(1)
                .filter(member -> member.status() != MemberStatus.LEFT)
                .map(Member::id)
                .toList();
        driver.command(now -> swim.takeOver(peers, hasLostEvents));
    }

    private void reset(SwimListener listener, List<Member> known) {
        listener.rejoinChanged(true);
        if (listener instanceof MemberListener interested) {
            known.forEach(member -> interested.memberChanged(member, null));
        }
        known.stream().limit(1).forEach(old -> listener.generationChanged(old.id(), self));
        listener.isolationChanged(false);
        listener.transportFaultChanged(null);
        listener.localHealthChanged(0);
        listener.reachabilityChanged(true);
    }

    /**
     * Queues a command. Returns false if it is ignored, because this runtime has failed or ended.
     */
    public boolean command(Command command) {
        return driver.command(now -> command.run(swim, now));
    }

    /** Returns the decoder of this runtime's members, which only the event loop may use. */
    public MemberDecoder decoder() {
        return decoder;
    }

    public EventLoopThread eventLoop() {
        return eventLoop;
    }

    public Transport transport() {
        return transport;
    }

    long dueNanos() {
        return driver.dueNanos();
    }

    /** Passes an event to each listener, even if an earlier listener throws. */
    private void notifyListeners(Consumer<SwimListener> event) {
        for (SwimListener listener : listeners) {
            try {
                event.accept(listener);
            } catch (RuntimeException | LinkageError | AssertionError e) {
                eventLoop.failed(e);
            }
        }
    }

    /**
     * Stops the protocol and releases the port. Waits for that, unless called on the event loop.
     */
    public void close() {
        driver.stop();
        transport.close();
        eventLoop.close();
    }
}
