package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.stream.IntStream;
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
        assertThat(warnings.hasWarnedAboutAddress).isTrue();

        warnings.generationChanged(old, new NodeId(Address.of("127.0.0.2", 1), old.generation() + 2));
        assertThat(warnings.hasWarnedAboutAddress).isFalse();
    }

    @Test
    void eachWarningAboutAnotherNodeIsLoggedOnce() {
        WarningLogger warnings = new WarningLogger(NodeConfig.lan(), nodes.start().view, false);
        long now = System.nanoTime();

        assertThat(warnings.admit("a", now)).isTrue();
        assertThat(warnings.admit("b", now)).isTrue();
        for (int i = 0; i < 100; i++) {
            assertThat(warnings.admit("a", now + i * WarningLogger.PERIOD.toNanos()))
                    .isFalse();
        }
    }

    @Test
    void aFloodNeitherFillsTheLogNorHidesLaterWarnings() {
        WarningLogger warnings = new WarningLogger(NodeConfig.lan(), nodes.start().view, false);
        long now = System.nanoTime();

        assertThat(IntStream.range(0, 10_000)
                        .filter(it -> warnings.admit("case " + it, now))
                        .count())
                .isEqualTo(WarningLogger.MAX_WARNINGS);
        assertThat(warnings.admit("case 9999", now + WarningLogger.PERIOD.toNanos()))
                .isTrue();
    }
}
