package io.gossipdiscovery.internal.swim.events;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Questions and answers travel by UDP or TCP, which lose packets. */
class QuestionExchangeTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final byte[] PAYLOAD = {1, 2};
    private static final Message.Question QUESTION = new Message.Question(7, "test", PAYLOAD);

    private final TestNode node = TestNode.withMembers(A, B);

    @Test
    void aQuestionIsRepeatedUntilItIsAnswered() {
        ask(10_000);
        assertThat(questions()).hasSize(2);
        node.receive(A, new Message.Answer(7, PAYLOAD));
        node.run(1_000);
        assertThat(questions())
                .isNotEmpty()
                .allMatch(sent -> sent.to().equals(B.address()))
                .anyMatch(sent -> sent.transport() == TransportKind.TCP);
        node.receive(A, new Message.Answer(7, PAYLOAD));
        node.receive(B, new Message.Answer(7, null));
        node.sent.clear();
        node.run(5_000);
        assertThat(questions()).isEmpty();
        assertThat(node.answers).containsExactly(A + " [1, 2]", B + " null", "missing []");
    }

    @Test
    void aQuestionEndsAfterItsTimeout() {
        ask(500);
        node.receive(B, new Message.Answer(7, PAYLOAD));
        node.run(500);
        node.receive(A, new Message.Answer(7, PAYLOAD));
        assertThat(node.answers).containsExactly(B + " [1, 2]", "missing [" + A + "]");
    }

    @Test
    void aQuestionDoesNotWaitForAMemberThatHasLeft() {
        ask(15_000);
        node.receive(A, new Message.Answer(7, PAYLOAD));
        node.receive(B, new Rumor.Left(B, 1, 0));

        assertThat(node.answers).containsExactly(A + " [1, 2]", "missing [" + B + "]");
    }

    @Test
    void aQuestionWaitsForTheOthersButNotForAProcessThatWasReplaced() {
        ask(15_000);
        node.receive(A, new Rumor.Alive(nodeId(3, 101), 1));
        assertThat(node.answers).isEmpty();

        node.receive(A, new Message.Answer(7, PAYLOAD));
        assertThat(node.answers).containsExactly(A + " [1, 2]", "missing [" + B + "]");
    }

    @Test
    void aQuestionWaitsForAMemberThatIsOnlySilent() {
        ask(15_000);
        node.receive(A, new Message.Answer(7, PAYLOAD));
        node.declareDead(B, A);

        assertThat(node.answers).containsExactly(A + " [1, 2]");
    }

    @Test
    void theApplicationGetsARepeatedQuestionOnce() {
        Message.Question question = new Message.Question(9, "test", PAYLOAD);
        node.receive(A, question);
        node.receive(A, question);
        assertThat(node.questions).containsExactly(9L);
        node.sent.clear();
        node.swim.answer(node.now, A, new Message.Answer(9, PAYLOAD));
        node.receive(A, question);
        assertThat(node.takeSent(Message.Answer.class)).hasSize(2);
        assertThat(node.questions).containsExactly(9L);
    }

    @Test
    void aNodeCanAskItself() {
        node.swim.ask(node.now, QUESTION, List.of(SELF), 1_000_000);
        node.swim.answer(node.now, SELF, new Message.Answer(7, PAYLOAD));
        assertThat(node.questions).containsExactly(7L);
        assertThat(node.answers).containsExactly(SELF + " [1, 2]", "missing []");
    }

    private void ask(long timeoutMillis) {
        node.swim.ask(node.now, QUESTION, List.of(A, B), timeoutMillis * TestNode.MILLI);
    }

    private List<TestNode.Sent> questions() {
        List<TestNode.Sent> questions =
                node.sent.stream().filter(s -> s.message() instanceof Message.Question).toList();
        node.sent.clear();
        return questions;
    }
}
