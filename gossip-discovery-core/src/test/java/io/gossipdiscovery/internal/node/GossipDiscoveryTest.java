package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipDiscoveryTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aStartedNodeKnowsItself() {
        Node node = nodes.start();
        assertThat(node.members()).extracting(Member::id).containsExactly(node.self());
        assertThat(node.self().address().host()).isEqualTo("127.0.0.1");
        assertThat(node.diagnostics().localHealth()).isZero();
        assertThat(node.isRunning()).isTrue();
        node.register(instance("cart", "1"));
        awaitListed(node, "cart", "1");
    }

    @Test
    void registeringTheSameIdReplaces() {
        Node node = nodes.start();
        node.register(instance("cart", "1"));
        node.register(instance("CART", "1").withVersion("2"));
        assertThat(node.registered()).singleElement().returns("2", registered -> registered.version());
    }

    @Test
    void moreThanTheLimitsIsRefusedAndChangesNothing() {
        Node node = nodes.start();
        for (int i = 0; i < Limits.INSTANCES; i++) {
            node.register(instance("cart", "" + i));
        }
        assertThatThrownBy(() -> node.register(instance("cart", "one too many")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("256");
        assertThat(node.registered()).hasSize(Limits.INSTANCES);
    }

    @Test
    void severalInstancesAreReplacedTogetherOrNotAtAll() {
        Node node = nodes.start();
        Instance cart = instance("cart", "1");
        Instance stock = instance("stock", "1");
        node.register(cart);

        node.replace(List.of(cart.key()), List.of(stock));
        assertThat(node.registered()).containsExactly(stock);

        List<Instance> tooMany = IntStream.rangeClosed(0, Limits.INSTANCES)
                .mapToObj(i -> instance("cart", "" + i))
                .toList();
        assertThatThrownBy(() -> node.replace(List.of(stock.key()), tooMany))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("256");
        assertThat(node.registered()).containsExactly(stock);
    }

    @Test
    @Tag("slow")
    void registrationsInQuickSuccessionAreSentTogether() {
        Gate gate = new Gate();
        Node node = nodes.start(gate);
        long before = version(node);
        node.register(instance("cart", "0"));
        await("the event loop is blocked").until(() -> gate.isReached);
        for (int i = 1; i < 50; i++) {
            node.register(instance("cart", "" + i));
        }
        gate.open.countDown();
        await("all are sent").until(() -> node.members().get(0).instances().size() == 50);
        assertThat(version(node) - before).isEqualTo(2);
    }

    @Test
    void joinedCompletesOutsideTheEventLoop() {
        Node one = nodes.start();
        assertThat(one.joined()).isNotDone();
        CompletableFuture<String> thread =
                one.joined().thenApply(none -> Thread.currentThread().getName());
        Node two = nodes.start(one);
        assertThat(thread.join()).isNotEqualTo("gossip-" + one.self().address().port());
        two.joined().join();
    }

    @Test
    void watchersGetTheLatestCatalog() {
        Node node = nodes.start();
        List<Catalog> seen = new CopyOnWriteArrayList<>();
        node.watch(seen::add);
        await("the first call").until(() -> seen.size() == 1);
        node.register(instance("cart", "1"));
        await("the second call").until(() -> seen.size() == 2);
        assertThat(seen.get(1).services()).containsExactly("cart");
        assertThat(seen.get(1)).isSameAs(node.catalog());
    }

    @Test
    void aWatcherThatHangsDelaysNothingElse() {
        Node one = nodes.start();
        CountDownLatch hung = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        one.watch(catalog -> {
            hung.countDown();
            awaitUninterrupted(over);
        });
        await("it hangs").until(() -> hung.getCount() == 0);
        CountDownLatch elsewhere = new CountDownLatch(2);
        one.watch(one::catalog, catalog -> elsewhere.countDown(), task -> new Thread(task).start());
        await("the first call").until(() -> elsewhere.getCount() < 2);
        Node two = nodes.start(one);
        two.register(instance("cart", "2"));
        awaitAllKnown(one, two);
        awaitListed(one, "cart", "2");
        await("others are called").until(() -> elsewhere.getCount() == 0);
        over.countDown();
    }

    @Test
    void aListenerThatThrowsDoesNotDisturbTheNode() {
        AtomicInteger thrown = new AtomicInteger();
        SwimListener bad = new MemberListener() {
            @Override
            public void memberChanged(Member before, Member after) {
                thrown.incrementAndGet();
                throw new IllegalStateException("on purpose: the test of a bad instrument");
            }
        };
        Node one = nodes.start(bad);
        Node two = nodes.start(one);
        awaitAllKnown(one, two);
        assertThat(one.diagnostics().counters().get("failures")).isPositive().isLessThanOrEqualTo(thrown.get());
    }

    @Test
    void aClosedNodeStillReturnsTheLastCatalog() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        // Windows counts CPU time in steps of 16 ms, so the node needs some work.
        await("it has used CPU time").until(() -> {
            one.register(instance("busy", "1").withVersion(UUID.randomUUID().toString()));
            return one.diagnostics().cpuTime().toNanos() > 0;
        });
        two.register(instance("cart", "2"));
        awaitListed(one, "cart", "2");
        one.close();
        one.close();
        assertThat(one.isRunning()).isFalse();
        assertThat(one.members()).hasSize(2);
        awaitListed(one, "cart", "2");
        assertThat(one.diagnostics().counters().get("udp.received")).isPositive();
        assertThat(one.deregister(instance("cart", "1"))).isFalse();
        assertThatThrownBy(() -> one.register(instance("cart", "1"))).isInstanceOf(IllegalStateException.class);
        one.watch(catalog -> {}).close();
        one.leave(Duration.ofSeconds(1)).join();
    }

    @Test
    void closeReleasesPortAndThreads() throws IOException {
        Node node = nodes.start();
        node.watch(catalog -> {});
        Address address = node.self().address();
        node.close();
        new ServerSocket(address.port(), 1, address.inet()).close();
        new DatagramSocket(address.port(), address.inet()).close();
        // A thread that has done its last work is still listed for a moment.
        await("no thread of the node is left")
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .filter(name -> name.startsWith("gossip"))
                        .noneMatch(name -> name.endsWith("" + address.port())));
    }

    @Test
    void aWatcherMayCloseItsNode() {
        Node node = nodes.start();
        CountDownLatch closed = new CountDownLatch(1);
        node.watch(catalog -> {
            node.close();
            closed.countDown();
        });
        await("closed").until(() -> closed.getCount() == 0);
        assertThat(node.isRunning()).isFalse();
        node.close();
        assertThat(node.leave(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatcherMayWaitForItsNodeToLeave(boolean direct) {
        Node node = nodes.start();
        CountDownLatch left = new CountDownLatch(1);
        Consumer<Catalog> leaver = catalog -> {
            if (!catalog.services().isEmpty()) {
                node.leave(Duration.ofSeconds(30)).join();
                left.countDown();
            }
        };
        if (direct) {
            node.watch(node::catalog, leaver, Runnable::run);
        } else {
            node.watch(leaver);
        }
        node.register(instance("cart", "1"));
        await("the node has left").until(() -> left.getCount() == 0);
        assertThat(node.isRunning()).isFalse();
    }

    @Test
    void closeEndsTheWaitForOtherNodes() {
        Node node = nodes.start();
        CompletableFuture<Void> joined = node.joined();
        node.close();
        assertThat(joined).isCompletedExceptionally();
    }

    @Test
    void aNodeWithoutPeersCanLeave() {
        Node node = nodes.start();
        CompletableFuture<Void> left = node.leave(Duration.ofSeconds(30));
        assertThat(node.leave(Duration.ofSeconds(30))).succeedsWithin(Duration.ofSeconds(20));
        assertThat(left).succeedsWithin(Duration.ofSeconds(20));
        assertThat(node.isRunning()).isFalse();
    }

    @Test
    @Tag("slow")
    void leaveEndsAfterItsTimeout() {
        Gate gate = new Gate();
        Node node = nodes.start(gate);
        node.register(instance("cart", "1"));
        await("the event loop is blocked").until(() -> gate.isReached);
        CompletableFuture<Void> left = node.leave(Duration.ofMillis(1));
        await("closing has begun").until(() -> !node.isRunning());
        gate.open.countDown();
        assertThat(left).succeedsWithin(Duration.ofSeconds(20));
    }

    private static long version(Node node) {
        return node.members().get(0).metadata().orElseThrow().version();
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks the event loop at the first change of the node's own metadata. */
    private static final class Gate implements MemberListener {
        final CountDownLatch open = new CountDownLatch(1);
        volatile boolean isReached;

        @Override
        public void memberChanged(Member before, Member after) {
            if (before != null) {
                isReached = true;
                awaitUninterrupted(open);
            }
        }

        @Override
        public void generationChanged(NodeId before, NodeId after) {
            throw new AssertionError("nobody else is here");
        }
    }
}
