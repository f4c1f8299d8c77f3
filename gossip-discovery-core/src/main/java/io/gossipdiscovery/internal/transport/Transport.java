package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.runtime.Outbox;

/**
 * Sends and receives the packets of one node. Used on the event loop, except for {@link #port} and
 * {@link #close}.
 */
public interface Transport extends Outbox {
    /** Returns the port that other nodes send to. */
    int port();

    /** Starts to receive. Packets that arrived earlier are not lost. */
    void open(TransportListener listener);

    /** Sends the packets that were collected since the last call. May call the listener. */
    void flush();

    /** Stops an in-memory transport. Real sockets are closed by {@link EventLoopThread#close}. */
    default void close() {}
}
