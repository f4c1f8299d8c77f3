package io.gossipdiscovery.swim.message;

/** How a packet travels. */
public enum TransportKind {
    UDP,
    /** One packet per connection, up to {@link WireFormat#MAX_TCP_BYTES}. */
    TCP
}
