package io.gossipdiscovery.sim.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SimNetworkTest {
    private static final int SENT = 2000;

    @Test
    void withoutFaultsEachPacketArrivesOnceAndSoon() {
        TestLink link = new TestLink(LinkQuality.calm());
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isEqualTo(SENT);
        assertThat(link.received().lastNanos()).isBetween(100_000L, 500_000L);
    }

    @Test
    void lossDropsTheConfiguredShare() {
        TestLink link = new TestLink(LinkQuality.calm().withLoss(0.2));
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isBetween(SENT * 7 / 10, SENT * 9 / 10);
    }

    @Test
    void duplicationDoublesTheConfiguredShare() {
        TestLink link = new TestLink(LinkQuality.calm().withDuplication(0.5));
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isBetween(SENT * 14 / 10, SENT * 16 / 10);
    }

    @Test
    void differentDelaysChangeTheOrder() {
        TestLink link = new TestLink(LinkQuality.calm().withDelay(Duration.ofMillis(1), Duration.ofMillis(90)));
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isEqualTo(SENT);
        assertThat(link.received().isInOrder()).isFalse();
    }

    @Test
    void corruptionDamagesTheConfiguredShare() {
        TestLink link = new TestLink(LinkQuality.calm().withCorruption(0.1));
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isEqualTo(SENT);
        assertThat(link.received().intactCount()).isBetween(SENT * 85 / 100, SENT * 95 / 100);
    }

    @Test
    void blockedDirectionsDropEverythingAndOthersDoNot() {
        check(network -> network.block(0, 1), 0, SENT);
        check(network -> network.mute(0), 0, SENT);
        check(network -> network.deafen(0), SENT, 0);
        check(network -> network.isolate(0), 0, 0);
    }

    private static void check(Consumer<SimNetwork> fault, int received, int receivedBack) {
        TestLink link = new TestLink(LinkQuality.calm());
        fault.accept(link.network());
        link.send(TransportKind.UDP, SENT, 100);
        link.sendBack(SENT);
        assertThat(link.received().count()).isEqualTo(received);
        assertThat(link.receivedBack().count()).isEqualTo(receivedBack);
    }

    @Test
    void healOpensAllLinks() {
        TestLink link = new TestLink(LinkQuality.calm());
        link.network().isolate(0);
        assertThat(link.network().isOpen(0, 1)).isFalse();
        link.network().heal();
        assertThat(link.network().isOpen(0, 1)).isTrue();
        link.send(TransportKind.UDP, SENT, 100);
        assertThat(link.received().count()).isEqualTo(SENT);
    }

    @Test
    void oneDirectionCanHaveItsOwnQuality() {
        TestLink link = new TestLink(LinkQuality.calm());
        link.network().setQuality(0, 1, LinkQuality.calm().withLoss(1));
        link.send(TransportKind.UDP, SENT, 100);
        link.sendBack(SENT);
        assertThat(link.received().count()).isZero();
        assertThat(link.receivedBack().count()).isEqualTo(SENT);
        assertThat(link.network().isOpen(0, 1)).isFalse();
    }

    @Test
    void lossDelaysTcpPacketsButDoesNotDamageThem() {
        TestLink link = new TestLink(LinkQuality.calm().withLoss(0.2));
        link.send(TransportKind.TCP, 200, 10_000);
        assertThat(link.received().count()).isGreaterThan(190);
        assertThat(link.received().intactCount()).isEqualTo(link.received().count());
        assertThat(link.received().lastNanos()).isGreaterThan(200_000_000L);
    }

    @Test
    void tcpNeedsBothDirections() {
        TestLink link = new TestLink(LinkQuality.calm());
        link.network().block(1, 0);
        link.send(TransportKind.TCP, 1, 10_000);
        assertThat(link.received().count()).isZero();
    }
}
