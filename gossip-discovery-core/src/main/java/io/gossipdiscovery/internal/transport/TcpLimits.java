package io.gossipdiscovery.internal.transport;

import java.time.Duration;

/**
 * TCP timeouts and connection limits. At an inbound limit, a new connection displaces the oldest
 * one. At the outbound limit, packets are dropped.
 *
 * @param frameTimeout maximum time to send or receive a packet. Default 5 s
 * @param connectTimeout maximum time to connect. Default 2 s
 * @param inbound maximum number of inbound connections that are still receiving a packet. The same
 *     limit applies separately to connections that wait for this node's answer, and to those on which the peer has yet to read it.
 *     Default 256
 * @param inboundPerHost maximum number of connections from one IP address, except for those that wait. Default 64
 * @param outbound maximum number of connections to other nodes. Default 256
 * @param lifelines maximum number of idle connections that peers keep open to detect a crash of
 *     this node. Default 64
 */
public record TcpLimits(
        Duration frameTimeout, Duration connectTimeout, int inbound, int inboundPerHost, int outbound, int lifelines) {

    public static final TcpLimits DEFAULT =
            new TcpLimits(Duration.ofSeconds(5), Duration.ofSeconds(2), 256, 64, 256, 64);
}
