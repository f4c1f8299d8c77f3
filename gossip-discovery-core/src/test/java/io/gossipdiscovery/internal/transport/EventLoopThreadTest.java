package io.gossipdiscovery.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EventLoopThreadTest {
    /** Netty's integration with BlockHound asks each thread this question. */
    @Test
    void theThreadPermitsCallsThatBlockHoundWouldForbid() {
        try (EventLoopThread eventLoop = EventLoopThread.open(new Counters())) {
            Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, eventLoop)
                    .join();

            assertThat(((FastThreadLocalThread) thread).permitBlockingCalls()).isTrue();
        }
    }
}
