package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many nodes ask at once. The simulator fails if an application gets a query twice. */
class QueriesTest {
    @ParameterizedTest
    @CsvSource({"6, 0, 10", "6, 0.2, 10", "30, 0, 10", "6, 0, 65536"})
    @Tag("simulate")
    void eachApplicationGetsEachQueryOnce(int askers, double loss, int bytes) {
        SimCluster cluster = Scenario.formed(askers + 1, askers, "many queries");
        cluster.network().setQuality(LinkQuality.calm().withLoss(loss));

        for (int asker = 1; asker <= askers; asker++) {
            for (int i = 0; i < 60; i++) {
                cluster.query(asker, new byte[bytes], Duration.ofSeconds(60));
            }
        }
        cluster.runFor(Duration.ofSeconds(61));

        assertThat(cluster.node(0).queries().receivedCount()).isEqualTo(askers * 60);
        for (int asker = 1; asker <= askers; asker++) {
            assertThat(cluster.node(asker).queries().openCount()).isZero();
            assertThat(cluster.node(asker).queries().missingAnswers()).isZero();
        }
    }
}
