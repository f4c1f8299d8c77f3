package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.model.Address;
import org.jspecify.annotations.Nullable;

/** A machine in the network, with or without a running process. */
public interface Host {
    /** The latest process, to tell it from earlier ones. Null before the first start. */
    @Nullable
    Object process();

    /** Whether a process is there, even if it is paused. */
    boolean isAlive();

    /** Whether the machine is up but its process has ended. */
    boolean refusesConnections();

    /** Receives a packet. Returns false if it is lost. */
    boolean receive(SimPacket packet);

    /** Another machine accepted a TCP connection of that process. */
    void tcpAccepted(@Nullable Object process, Address by);

    /** Another machine refused a TCP connection of that process. */
    void tcpRefused(@Nullable Object process, Address by);

    /** The other end of a lifeline was closed, or could not be reached. */
    void lifelineBroken(Lifeline lifeline);
}
