package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WarningLoggerTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    /** The restart at a new address reports the node as reachable, which must not be logged as a recovery. */
    @Test
    void onlyANewAddressEndsTheWarningWithoutARecovery() {
        NodeView view = nodes.start().view;
        NodeId old = view.self();
        WarningLogger warnings = new WarningLogger(NodeConfig.lan(), view, false);
        warnings.reachabilityChanged(false);

        warnings.generationChanged(old, new NodeId(old.address(), old.generation() + 1));
        assertThat(warnings.isUnreached()).isTrue();

        warnings.generationChanged(old, new NodeId(Address.of("127.0.0.2", 1), old.generation() + 2));
        assertThat(warnings.isUnreached()).isFalse();
    }
}
