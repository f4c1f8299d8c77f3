package io.gossipdiscovery.internal.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncompatiblePeerLoggerTest {
    private static final Address PEER = Address.parse("10.0.0.1:7946");
    private static final Address NAT = Address.parse("10.0.0.2:17946");
    private static final WireVersions OWN = new WireVersions(2, 3);

    private final List<String> lines = new ArrayList<>();
    private long now;
    private final IncompatiblePeerLogger conflicts = new IncompatiblePeerLogger(lines::add, () -> now);

    @Test
    void aPeerIsLoggedOnceAndExplainedWhileTheConflictLasts() {
        for (int i = 0; i < 100; i++) {
            now += IncompatiblePeerLogger.PERIOD.toNanos();
            conflicts.versionsConflict(NAT, PEER, OWN, new WireVersions(1, 1));
        }
        String text =
                "it speaks wire version 1 and this node speaks versions 2 to 3, so upgrade gossip-discovery there";
        assertThat(lines).containsExactly("Cannot exchange packets with 10.0.0.1:7946: " + text);
    }

    @Test
    void manyPeersCannotFloodTheLog() {
        for (int i = 1; i < 10_000; i++) {
            conflicts.versionsConflict(NAT, PEER.withPort(i), OWN, new WireVersions(4, 4));
            conflicts.versionsConflict(NAT, PEER, OWN, new WireVersions(4, 4 + i % 200));
        }
        assertThat(lines).hasSize(IncompatiblePeerLogger.MAX_WARNINGS);

        now += IncompatiblePeerLogger.PERIOD.toNanos();
        conflicts.versionsConflict(NAT, PEER.withPort(9_999), OWN, new WireVersions(4, 4));
        assertThat(lines).hasSize(IncompatiblePeerLogger.MAX_WARNINGS + 1);
    }
}
