package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UnreachableInstancesTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aCallerReportsAnUnreachableInstanceToItsNode() {
        Node stock = nodes.start();
        Node cart = nodes.start(stock);
        Instance wrong = Instance.of("stock", "1", "10.9.9.9", 1);
        stock.register(wrong);
        stock.register(instance("stock", "2"));
        Nodes.awaitListed(cart, "stock", "1", "2");
        assertThat(stock.diagnostics().unreachableInstances()).isEmpty();

        cart.reportUnreachable(stock.self(), Instance.of("stock", "9", "1.2.3.4", 5));
        cart.reportUnreachable(stock.self(), wrong);
        await("stock knows")
                .until(() -> !stock.diagnostics().unreachableInstances().isEmpty());
        assertThat(stock.diagnostics().unreachableInstances()).containsExactly(wrong);

        stock.deregister(wrong);
        await("corrected")
                .until(() -> stock.diagnostics().unreachableInstances().isEmpty());
    }
}
