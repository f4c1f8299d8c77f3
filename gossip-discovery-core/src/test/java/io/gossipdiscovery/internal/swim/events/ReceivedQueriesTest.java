package io.gossipdiscovery.internal.swim.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import org.junit.jupiter.api.Test;

class ReceivedQueriesTest {
    private static final NodeId A = new NodeId(Address.parse("127.0.0.2:1"), 1);
    private static final NodeId B = new NodeId(Address.parse("127.0.0.3:1"), 1);

    private final ReceivedQueries received = new ReceivedQueries();

    @Test
    void aForgottenQueryIsRefused() {
        received.add(A, 7);
        received.answered(A, new Message.QueryResponse(7, new byte[1]));

        for (long i = 1; i <= ReceivedQueries.MAX_BYTES / ReceivedQueries.QUERY_BYTES; i++) {
            assertThat(received.add(B, i)).isTrue();
        }

        assertThat(received.response(A, 7)).isNull();
        assertThat(received.add(A, 7)).isFalse();
        assertThat(received.add(A, 8)).isTrue();
    }
}
