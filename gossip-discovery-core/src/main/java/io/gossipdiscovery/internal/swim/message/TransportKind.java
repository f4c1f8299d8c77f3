package io.gossipdiscovery.internal.swim.message;

/** How a packet travels. */
public enum TransportKind {
    UDP,
    /**
     * Each protocol message is sent over a new TCP connection. Its size is limited to {@link
     * WireFormat#MAX_TCP_BYTES}.
     */
    TCP
}
