package io.gossipdiscovery.bridge.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Subscription;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FairQueueTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> order = new ArrayList<>();
    private long nanos;
    private final FairQueue queue = new FairQueue(() -> nanos);

    @Test
    void cheapTasksWaitForOneExpensiveTaskAtMost() {
        IntStream.range(0, 3).forEach(any -> submit("flood", 100));
        IntStream.range(0, 3).forEach(any -> submit("client", 1));
        submit("client", 1).close();

        channel.runPendingTasks();

        assertThat(order).containsExactly("flood", "client", "client", "client", "flood", "flood");
    }

    private Subscription submit(String tenant, long costNanos) {
        return queue.submit(
                tenant,
                () -> {
                    order.add(tenant);
                    nanos += costNanos;
                },
                channel.eventLoop());
    }
}
