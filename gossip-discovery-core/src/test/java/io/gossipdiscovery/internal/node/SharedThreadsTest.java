package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.messaging.Messaging;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Neither a blocked log nor code of the application stops work that others depend on. The tests
 * replace {@code System.err}, to which the log is written.
 */
@Isolated
class SharedThreadsTest {
    private static final Executor NEW_THREAD = task -> new Thread(task).start();
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final byte[] NOTHING = {};

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final PrintStream console = System.err;
    private final CompletableFuture<Void> isBlocked = new CompletableFuture<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();

    /** The places at which a watcher brings code of the application into the node. */
    enum WatcherPart {
        SUPPLIER,
        EXECUTOR,
        WATCHER_ON_A_THREAD_OF_THE_NODE,
        WATCHER_ON_THE_CALLING_THREAD;

        /** Adds a watcher in which this part runs the given code once the node has a service. */
        void add(GossipDiscovery node, Runnable code) {
            Runnable ifRegistered = () -> {
                if (!node.catalog().services().isEmpty()) {
                    code.run();
                }
            };
            Consumer<Object> watcher = any -> ifRegistered.run();
            switch (this) {
                case SUPPLIER ->
                    node.watch(
                            () -> {
                                ifRegistered.run();
                                return node.catalog();
                            },
                            any -> {},
                            NEW_THREAD);
                case EXECUTOR ->
                    node.watch(node::catalog, any -> {}, task -> {
                        ifRegistered.run();
                        task.run();
                    });
                case WATCHER_ON_A_THREAD_OF_THE_NODE -> node.watch(watcher::accept);
                case WATCHER_ON_THE_CALLING_THREAD -> node.watch(node::catalog, watcher, Runnable::run);
            }
        }
    }

    @AfterEach
    void unblock() {
        System.setErr(console);
        testEnded.complete(null);
    }

    @Test
    void aBlockedLogStopsNeitherWatchersNorQueriesNorClosing() {
        GossipDiscovery node = nodes.start();
        node.messaging().respond("echo", query -> query);
        node.messaging().respond("fail", query -> {
            throw new IllegalStateException("This is logged");
        });
        System.setErr(new PrintStream(new OutputStream() {
            @Override
            public void write(int value) {
                block();
            }
        }));
        // A node with another key causes a warning on the event loop.
        String seed = node.self().address().toString();
        String key = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
        nodes.startWith(config -> config.seeds(seed).key(key));
        await("the log is blocked").until(isBlocked::isDone);

        assertThatANewWatcherSeesAChange(node);
        node.messaging().query("fail", NOTHING, LONG);
        assertThat(node.messaging().query("echo", NOTHING, LONG).join().responses())
                .hasSize(1);
        assertThat(node.leave(Duration.ZERO)).succeedsWithin(LONG);
    }

    @ParameterizedTest
    @EnumSource
    void aWatcherThatBlocksDelaysNoOtherWatcher(WatcherPart part) {
        GossipDiscovery node = nodes.start();
        part.add(node, this::block);
        node.register(instance("stock", "1"));
        await("the watcher blocks").until(isBlocked::isDone);

        assertThatANewWatcherSeesAChange(node);
    }

    @ParameterizedTest
    @EnumSource
    void aWatcherThatThrowsIsLoggedAndSilencesNoOtherWatcher(WatcherPart part) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true));
        GossipDiscovery node = nodes.start();
        part.add(node, () -> {
            throw new AssertionError("Thrown by " + part);
        });

        assertThatANewWatcherSeesAChange(node);
        await("it is logged").until(() -> log.toString().contains("Thrown by " + part));
    }

    @Test
    void aHandlerThatBlocksDelaysNoOtherHandler() {
        Messaging messaging = nodes.start().messaging();
        messaging.respond("slow", query -> {
            block();
            return query;
        });
        messaging.respond("echo", query -> query);
        messaging.query("slow", NOTHING, LONG);
        await("the handler blocks").until(isBlocked::isDone);

        assertThat(messaging.query("echo", NOTHING, LONG).join().responses()).hasSize(1);
    }

    @Test
    void aSeedSourceThatBlocksDelaysNoOtherSource() {
        GossipDiscovery one = nodes.start();
        SeedSource blocking = () -> {
            block();
            return List.of();
        };
        SeedSource working = () -> List.of(one.self().address());
        NodeConfig config = NodeConfig.local().cluster("test").bind("127.0.0.1", 0);
        List<SeedSource> seeds = List.of(blocking, working);

        awaitAllKnown(one, nodes.add(Node.start(config, seeds, Network.SOCKETS)));
    }

    /** The event loop compares the names of all subscribers, so a null would fail there. */
    @Test
    void invalidSubscriptionArgumentsAreRejectedSynchronously() {
        Messaging messaging = nodes.start().messaging();

        assertThatIllegalArgumentException().isThrownBy(() -> messaging.subscribe(null, it -> {}));
        assertThatIllegalArgumentException().isThrownBy(() -> messaging.respond(" ", it -> it));
        assertThatNullPointerException().isThrownBy(() -> messaging.subscribe("prices", null));
        assertThatNullPointerException().isThrownBy(() -> messaging.respond("prices", null));
        assertThatNullPointerException().isThrownBy(() -> messaging.onEventsLost(null));
    }

    private static void assertThatANewWatcherSeesAChange(GossipDiscovery node) {
        AtomicBoolean isCalled = new AtomicBoolean();
        AtomicBoolean hasSeenCart = new AtomicBoolean();
        node.watch(catalog -> {
            isCalled.set(true);
            hasSeenCart.set(catalog.services().contains("cart"));
        });
        await("the new watcher is called").until(isCalled::get);
        node.register(instance("cart", "1"));
        await("the new watcher sees the change").until(hasSeenCart::get);
    }

    private void block() {
        isBlocked.complete(null);
        testEnded.join();
    }
}
