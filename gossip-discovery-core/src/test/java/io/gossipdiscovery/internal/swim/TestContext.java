package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.Random;

/** Contexts for tests of single parts of the protocol. */
public final class TestContext {
    private TestContext() {}

    /** A context whose packets go nowhere. */
    public static SwimContext of(NodeConfig config, SwimListener listener) {
        return of(config, listener, () -> {});
    }

    /** A context that runs an action for each packet, which may throw. */
    public static SwimContext of(NodeConfig config, SwimListener listener, Runnable onPacket) {
        Outbox outbox = new Outbox() {
            @Override
            public void sendUdp(Address to, ByteBuffer packet) {
                onPacket.run();
            }

            @Override
            public void sendTcp(Address to, ByteBuffer packet) {
                onPacket.run();
            }

            @Override
            public void openLifeline(Address to, ByteBuffer packet) {}

            @Override
            public void closeLifeline(Address to) {}
        };
        Random random = new Random(1);
        return new SwimContext(
                config, WireVersions.CURRENT, RecordCodec.HINTS, new Timers(), random, outbox, e -> e.accept(listener));
    }

    public static NodeId nodeId(int i, long generation) {
        return new NodeId(Address.v4(0x0a000000 + i, 7946), generation);
    }

    /** Moves the time and runs what is due. */
    public static void advance(SwimContext context, long millis) {
        context.timers().advanceTo(context.now() + millis * 1_000_000, Long.MAX_VALUE);
        while (context.timers().fireNext()) {}
    }
}
