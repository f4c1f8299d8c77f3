package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestContext.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither the size of a cluster nor news in it makes a probe wait longer. */
class LargeClusterTest {
    private static final NodeId A = nodeId(2, 100);

    @ParameterizedTest
    @ValueSource(ints = {500, 1024, 5000})
    void afterAChangeAProbeTakesAsLongAsEver(int members) {
        TestNode node = TestNode.withMembers(A);
        for (int i = 0; i < members; i++) {
            node.receive(A, new Rumor.Alive(nodeId(100 + i, 100), 1));
        }

        node.swim.checkNow(node.now, A.address());

        node.run(550);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        node.run(100);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }
}
