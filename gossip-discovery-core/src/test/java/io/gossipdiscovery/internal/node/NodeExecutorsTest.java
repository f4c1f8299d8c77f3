package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.Await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

class NodeExecutorsTest {
    private final NodeExecutors threads = new NodeExecutors(0);

    @AfterEach
    void close() {
        threads.close();
    }

    @Test
    void aPortCheckReusesAnIdleThread() {
        Thread first = threadOfNextCheck();
        Await.until("the thread is idle", () -> first.getState() == Thread.State.TIMED_WAITING);

        assertThat(threadOfNextCheck()).isSameAs(first);
    }

    private Thread threadOfNextCheck() {
        return CompletableFuture.supplyAsync(Thread::currentThread, threads.checks()).join();
    }
}
