package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An {@link OutOfMemoryError} interrupts the event loop of a node. */
class RestartAfterFailureTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final byte[] NOTHING = {};

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final GossipDiscovery peer = nodes.start();
    private final AtomicInteger refusedBinds = new AtomicInteger();
    private volatile boolean mayBind = true;
    private final GossipDiscovery node = start();

    @BeforeEach
    void register() {
        peer.register(Nodes.instance("stock", "1"));
        node.register(Nodes.instance("cart", "1"));
        Nodes.awaitListed(node, "stock", "1");
        Nodes.awaitListed(peer, "cart", "1");
        // Queries go to the members, whose list is updated a moment after the catalog.
        Nodes.awaitAllKnown(node, peer);
    }

    @Test
    void theNodeStartsAgainAndItsCatalogIsNeverEmpty() {
        NodeId before = node.self();
        Queue<Integer> listed = new ConcurrentLinkedQueue<>();
        node.watch(catalog -> listed.add(catalog.all("stock").size()));
        await("the watcher is called").until(() -> !listed.isEmpty());

        fail();
        node.register(Nodes.instance("cart", "2"));
        peer.register(Nodes.instance("prices", "1"));

        Nodes.awaitListed(node, "prices", "1");
        Nodes.awaitListed(peer, "cart", "1", "2");
        assertThat(node.diagnostics().failure()).isEmpty();
        assertThat(node.self().address()).isEqualTo(before.address());
        assertThat(node.self().generation()).isGreaterThan(before.generation());
        assertThat(listed).containsOnly(1);
    }

    @Test
    void bothSidesLearnThatEventsMayBeLost() {
        CompletableFuture<EventsLost> here = new CompletableFuture<>();
        CompletableFuture<EventsLost> there = new CompletableFuture<>();
        node.messaging().onEventsLost(here::complete);
        peer.messaging().onEventsLost(there::complete);
        peer.messaging().respond("never", query -> {
            throw new IllegalStateException("no answer");
        });
        CompletableFuture<QueryResponses> open = node.messaging().query("never", NOTHING, LONG);

        fail();

        await("both are told").until(() -> here.isDone() && there.isDone());
        await("the query has ended").until(open::isCancelled);
    }

    @Test
    void aNodeThatCannotStartAgainSaysSoAndKeepsTrying() {
        mayBind = false;
        fail();
        await("it has tried").until(() -> refusedBinds.get() > 0);

        assertThat(node.diagnostics().failure()).get().asString().contains("OutOfMemoryError");
        assertThat(node.select("stock").entries()).hasSize(1);
        assertThatThrownBy(() -> node.messaging().publish("test", NOTHING)).isInstanceOf(IllegalStateException.class);
        assertThat(node.awaitVisible(1, LONG)).isCompletedExceptionally();

        mayBind = true;
        await("it works").until(() -> node.diagnostics().failure().isEmpty());
    }

    @Test
    void aFailedNodeCanLeave() {
        mayBind = false;
        fail();

        node.leave(LONG).join();

        assertThat(node.isRunning()).isFalse();
    }

    /**
     * Each node has a shortage of its own, which begins with another thread or socket of its
     * restart, and strikes once or three times.
     */
    @Test
    @Tag("slow")
    void aNodeRecoversFromResourceExhaustionAtAnyStepOfARestart() {
        List<Starved> all = new ArrayList<>();
        for (int step = 0; step < 4; step++) {
            all.add(new Starved(step, 1));
            all.add(new Starved(step, 3));
        }
        all.forEach(it -> Nodes.awaitListed(it.node, "stock", "1"));
        all.forEach(it -> Nodes.awaitStatus(peer, it.first.address(), MemberStatus.ALIVE));

        all.forEach(it -> it.steps.set(0));
        peer.messaging().publish("fail", NOTHING);

        for (Starved it : all) {
            await("the node restarts at its port after a shortage from step " + it.firstStep)
                    .until(
                            it.node.diagnostics()::failure,
                            actual -> !it.node.self().equals(it.first) && actual.isEmpty());
            assertThat(it.steps.getAndSet(Integer.MIN_VALUE)).isGreaterThan(Math.min(2, it.firstStep));
        }
        peer.register(Nodes.instance("prices", "1"));
        for (Starved it : all) {
            await("its watcher learns of a change").until(() -> it.watched.contains("prices"));
            assertThat(it.node.self().address()).isEqualTo(it.first.address());
            it.node.close();
            String suffix = "-" + it.first.address().port();
            await("no thread is left")
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().endsWith(suffix)
                                    || thread.getName().equals("gossip")));
        }
    }

    /** A node with a single port, whose threads and sockets cannot be created for some steps. */
    private final class Starved extends InheritableThreadLocal<Boolean> {
        final AtomicInteger steps = new AtomicInteger(Integer.MIN_VALUE);
        final int firstStep;
        final int count;
        final GossipDiscovery node;
        final NodeId first;
        volatile List<String> watched = List.of();
        private volatile int port;

        Starved(int firstStep, int count) {
            this.firstStep = firstStep;
            this.count = count;
            set(true); // all threads of the node inherit this value
            node = start(this::bind);
            remove();
            first = node.self();
            node.watch(catalog -> watched = catalog.services());
        }

        /** The JDK calls this when a thread of the node creates another thread. */
        @Override
        protected Boolean childValue(Boolean value) {
            if (fails()) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return value;
        }

        private Transport bind(EventLoopThread loop, InetAddress ip, int any) throws IOException {
            if (fails()) {
                throw new IOException("Too many open files");
            }
            Transport transport = Network.SOCKETS.bind(loop, ip, port);
            port = transport.port();
            if (fails()) {
                throw new OutOfMemoryError("Java heap space");
            }
            return transport;
        }

        private boolean fails() {
            int step = steps.getAndIncrement();
            return step >= firstStep && step < firstStep + count;
        }
    }

    private void fail() {
        long failures = node.diagnostics().counters().get("failures");
        node.messaging().publish("fail", NOTHING);
        await("it has failed").until(() -> node.diagnostics().counters().get("failures") > failures);
    }

    private GossipDiscovery start() {
        Network network = (loop, ip, port) -> {
            if (!mayBind) {
                refusedBinds.incrementAndGet();
                throw new IOException("a test");
            }
            return Network.SOCKETS.bind(loop, ip, port);
        };
        return start(network);
    }

    private GossipDiscovery start(Network network) {
        SwimListener failing = new SwimListener() {
            @Override
            public void eventReceived(UserEvent event) {
                if (event.name().equals("fail")) {
                    throw new OutOfMemoryError("a test");
                }
            }
        };
        Seeds seeds = Seeds.parse(List.of(peer.self().address().toString()));
        return nodes.add(
                Node.start(NodeConfig.local().cluster("test").bind("127.0.0.1", 0), List.of(seeds), network, failing));
    }
}
