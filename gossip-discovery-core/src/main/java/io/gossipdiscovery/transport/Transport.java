package io.gossipdiscovery.transport;

import io.gossipdiscovery.swim.runtime.Outbox;

/**
 * Sends and receives the packets of one node. Used on the event loop, except for {@link #port} and
 * {@link #close}.
 */
public interface Transport extends Outbox {
    /** Returns the port that other nodes send to. */
    int port();

    /** Starts to receive. Packets that arrived earlier are not lost. */
    void open(TransportListener listener);

    /** Sends the UDP packets that {@link #sendUdp} collected since the last call. */
    void flush();

    /** Flushes the queued UDP packets, and runs the task once each has been sent or has failed. */
    void whenSent(Runnable task);

    /**
     * Stops sending and receiving. Does nothing for sockets: {@link EventLoopThread#close} closes
     * them.
     */
    default void close() {}
}
