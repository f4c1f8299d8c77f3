package io.gossipdiscovery.internal.swim.events;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Queries and answers travel by UDP or TCP, which lose packets. */
class QueryExchangeTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final byte[] PAYLOAD = {1, 2};
    private static final Message.Query QUERY = new Message.Query(7, "test", PAYLOAD);

    private final TestNode node = TestNode.withMembers(A, B);

    @Test
    void aQueryIsRepeatedUntilItIsAnswered() {
        query(10_000);
        assertThat(queries()).hasSize(2);
        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        node.run(1_000);
        assertThat(queries())
                .isNotEmpty()
                .allMatch(sent -> sent.to().equals(B.address()))
                .anyMatch(sent -> sent.transport() == TransportKind.TCP);
        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        node.receive(B, new Message.QueryResponse(7, null));
        node.sent.clear();
        node.run(5_000);
        assertThat(queries()).isEmpty();
        assertThat(node.responses).containsExactly(A + " [1, 2]", B + " null", "missing []");
    }

    @Test
    void aQueryEndsAfterItsTimeout() {
        query(500);
        node.receive(B, new Message.QueryResponse(7, PAYLOAD));
        node.run(500);
        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        assertThat(node.responses).containsExactly(B + " [1, 2]", "missing [" + A + "]");
    }

    @Test
    void aQueryDoesNotWaitForAMemberThatHasLeft() {
        query(15_000);
        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        node.receive(B, new Rumor.Left(B, 1, 0));

        assertThat(node.responses).containsExactly(A + " [1, 2]", "missing [" + B + "]");
    }

    @Test
    void aQueryWaitsForTheOthersButNotForAProcessThatWasReplaced() {
        query(15_000);
        node.receive(A, new Rumor.Alive(nodeId(3, 101), 1));
        assertThat(node.responses).isEmpty();

        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        assertThat(node.responses).containsExactly(A + " [1, 2]", "missing [" + B + "]");
    }

    @Test
    void aQueryWaitsForAMemberThatIsOnlySilent() {
        query(15_000);
        node.receive(A, new Message.QueryResponse(7, PAYLOAD));
        node.declareDead(B, A);

        assertThat(node.responses).containsExactly(A + " [1, 2]");
    }

    @Test
    void theApplicationGetsARepeatedQueryOnce() {
        Message.Query query = new Message.Query(9, "test", PAYLOAD);
        node.receive(A, query);
        node.receive(A, query);
        assertThat(node.queries).containsExactly(9L);
        node.sent.clear();
        node.swim.respond(node.now, A, new Message.QueryResponse(9, PAYLOAD));
        node.receive(A, query);
        assertThat(node.takeSent(Message.QueryResponse.class)).hasSize(2);
        assertThat(node.queries).containsExactly(9L);
    }

    @Test
    void aNodeCanAskItself() {
        node.swim.query(node.now, QUERY, List.of(SELF), 1_000_000);
        node.swim.respond(node.now, SELF, new Message.QueryResponse(7, PAYLOAD));
        assertThat(node.queries).containsExactly(7L);
        assertThat(node.responses).containsExactly(SELF + " [1, 2]", "missing []");
    }

    private void query(long timeoutMillis) {
        node.swim.query(node.now, QUERY, List.of(A, B), timeoutMillis * TestNode.MILLI);
    }

    private List<TestNode.Sent> queries() {
        List<TestNode.Sent> queries = node.sent.stream()
                .filter(s -> s.message() instanceof Message.Query)
                .toList();
        node.sent.clear();
        return queries;
    }
}
