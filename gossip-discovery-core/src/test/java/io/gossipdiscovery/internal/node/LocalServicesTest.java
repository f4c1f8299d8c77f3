package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LocalServicesTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aRegistrationIsInTheCatalogOnReturnAlsoAfterAnInterrupt() {
        Node node = nodes.start();
        for (int i = 0; i < 200; i++) {
            boolean isInterrupted = i % 100 == 0;
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            Instance next = Nodes.instance("cart", "1").withVersion("v" + i);

            node.register(next);

            assertThat(Thread.interrupted()).isEqualTo(isInterrupted);
            assertThat(node.select("cart").instances()).containsExactly(next);
        }
    }
}
