package io.gossipdiscovery.swim;

import static io.gossipdiscovery.swim.TestContext.nodeId;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.message.Rumor;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a large cluster, news keeps all nodes busy, so they reply later. */
class LargeClusterTest {
    private static final NodeId A = nodeId(2, 100);

    @ParameterizedTest
    @CsvSource({"500, 600", "1024, 2400", "5000, 4800"})
    void afterAChangeAProbeWaitsLonger(int members, int probeMillis) {
        TestNode node = TestNode.withMembers(A);
        for (int i = 0; i < members; i++) {
            node.receive(A, new Rumor.Alive(nodeId(100 + i, 100), 1));
        }

        node.swim.checkNow(node.now, A.address());

        node.run(probeMillis - 50);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        node.run(100);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }
}
