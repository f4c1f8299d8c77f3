package io.gossipdiscovery.internal.transport;

import java.time.Duration;

/** Variants of {@link TcpLimits}. */
public final class TestTcpLimits {

    private TestTcpLimits() {}

    public static TcpLimits withFrameTimeout(TcpLimits usual, Duration timeout) {
        return new TcpLimits(
                timeout,
                usual.connectTimeout(),
                usual.inbound(),
                usual.inboundPerHost(),
                usual.outbound(),
                usual.lifelines());
    }
}
