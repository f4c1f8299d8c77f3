package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Two networks with 50 nodes each. */
class PacketLossTest {
    private static final List<Address> NODES = new ArrayList<>();

    static {
        for (int i = 1; i <= 50; i++) {
            NODES.add(Address.parse("10.0.1." + i + ":7946"));
            NODES.add(Address.parse("10.0.3." + i + ":7946"));
        }
    }

    @Test
    void aFirewallBetweenTwoNetworksIsOneLine() {
        assertThat(summary((from, to) -> isIn(from, "10.0.3.") && isIn(to, "10.0.1.")))
                .containsExactly("from 10.0.3.* to 10.0.1.*");
    }

    @Test
    void aBlockedNodeIsOneLine() {
        Address blocked = NODES.get(0);
        assertThat(summary((from, to) -> to.equals(blocked))).containsExactly("from all nodes to 10.0.1.1:7946");
        assertThat(summary((from, to) -> to.equals(blocked) && isIn(from, "10.0.3.")))
                .containsExactly("from 10.0.3.* to 10.0.1.1:7946");
    }

    @Test
    void singlePairsAreGroupedByTheirSender() {
        Address sender = NODES.get(0);
        assertThat(summary((from, to) -> from.equals(sender) && NODES.indexOf(to) % 2 == 1 && NODES.indexOf(to) < 14))
                .containsExactly("from 10.0.1.1:7946 to 10.0.3.1:7946, 10.0.3.2:7946, 10.0.3.3:7946,"
                        + " 10.0.3.4:7946, 10.0.3.5:7946 and 2 others");
    }

    @Test
    void aNewFirewallIsOneLineThoughSomePairsHaveNotNoticedIt() {
        PacketLoss loss = new PacketLoss();
        Random random = new Random(1);
        for (Address from : NODES) {
            for (Address to : NODES) {
                boolean isBlocked = isIn(from, "10.0.3.") && isIn(to, "10.0.1.");
                boolean isNoticed = random.nextBoolean();
                long nanos = isNoticed ? 100 + random.nextInt(50) : random.nextInt(100);
                loss.add(from, to, isBlocked && isNoticed, nanos);
            }
        }
        assertThat(loss.summary()).containsExactly("from 10.0.3.* to 10.0.1.*");
    }

    @Test
    void manySendersAreOnlyCounted() {
        assertThat(summary((from, to) -> NODES.indexOf(to) == (NODES.indexOf(from) + 7) % 100))
                .hasSize(11)
                .last()
                .isEqualTo("from 90 other nodes to some");
    }

    @Test
    void nothingIsSaidIfNothingIsLost() {
        assertThat(summary((from, to) -> false)).isEmpty();
    }

    private static List<String> summary(BiPredicate<Address, Address> isLost) {
        PacketLoss loss = new PacketLoss();
        for (Address from : NODES) {
            for (Address to : NODES) {
                if (!from.equals(to)) {
                    loss.add(from, to, isLost.test(from, to), 1);
                }
            }
        }
        return loss.summary();
    }

    private static boolean isIn(Address node, String network) {
        return node.host().startsWith(network);
    }
}
