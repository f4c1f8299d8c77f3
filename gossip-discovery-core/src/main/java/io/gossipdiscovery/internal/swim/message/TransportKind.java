package io.gossipdiscovery.internal.swim.message;

/** How a packet travels. */
public enum TransportKind {
    UDP,
    /** A new TCP connection for each protocol message of up to {@link WireFormat#MAX_TCP_BYTES}. */
    TCP
}
