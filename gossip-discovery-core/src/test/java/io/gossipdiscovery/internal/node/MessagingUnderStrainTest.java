package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.messaging.UserEvent;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Messages in bursts, at a stop, and while code of the application is stuck. */
class MessagingUnderStrainTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final byte[] NOTHING = {};

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final Node one = nodes.start();
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger losses = new AtomicInteger();

    /** Stuck callbacks wait for this. */
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void releaseCallbacks() {
        release.complete(null);
    }

    @Test
    void aJobThatPublishesAndLeavesAtOnceLosesNothing() {
        countEvents();
        Node job = nodes.start(one);

        for (int i = 0; i < 5_000; i++) {
            job.messaging().publish("test", new byte[20]);
        }
        job.leave(LONG).join();

        await("all arrived").until(received::get, actual -> actual == 5_000);
        assertThat(losses).hasValue(0);
    }

    @Test
    void eachAcceptedEventOfABurstArrives() {
        countEvents();
        CompletableFuture<Void> isSlow = new CompletableFuture<>();
        SwimListener slowAtFirst = new SwimListener() {
            @Override
            public void eventReceived(UserEvent event) {
                isSlow.complete(null);
                release.join();
            }
        };
        // Its event loop sends nothing during the burst.
        Node publisher = nodes.start(one, slowAtFirst);
        Nodes.awaitAllKnown(one, publisher);
        publisher.messaging().publish("other", NOTHING);
        isSlow.join();

        int accepted = 0;
        for (int i = 0; i < 100_000; i++) {
            try {
                publisher.messaging().publish("test", new byte[20]);
                accepted++;
            } catch (IllegalStateException e) {
                assertThat(e.getMessage()).contains("Publish fewer");
            }
        }
        release.complete(null);

        int expected = accepted;
        await("all arrived").until(() -> received.get() == expected || losses.get() > 0);
        assertThat(losses).hasValue(0);
        assertThat(accepted).isBetween(10_000, 99_999);
    }

    @Test
    void aStuckSubscriberDelaysNoWatcherAndNoQuery() {
        one.messaging().subscribe("test", event -> {
            received.incrementAndGet();
            release.join();
        });
        one.messaging().respond("name", query -> query);
        AtomicReference<Catalog> watched = new AtomicReference<>(CatalogSnapshot.empty());
        one.watch(watched::set);
        one.messaging().publish("test", NOTHING);
        await("the subscriber is stuck").until(() -> received.get() == 1);

        one.register(Nodes.instance("cart", "1"));

        await("the watcher is called").until(() -> watched.get().services().contains("cart"));
        assertThat(one.messaging().query("name", NOTHING, LONG).join().responses())
                .hasSize(1);
    }

    @Test
    void aStuckHandlerDelaysNoEventAndNoComparisonOfSettings() {
        countEvents();
        one.messaging().respond("stuck", query -> {
            release.join();
            return null;
        });
        one.messaging().query("stuck", NOTHING, LONG);

        one.messaging().publish("test", NOTHING);

        await("the event arrives").until(() -> received.get() == 1);
        assertThat(one.diagnostics().compareSettings()).isPresent();
    }

    @Test
    void answersForAStuckCallbackDoNotPileUp() {
        one.messaging().respond("name", query -> query);

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 900; i++) {
                        one.messaging()
                                .query("name", NOTHING, any -> true, (member, answer) -> release.join(), LONG)
                                .join();
                    }
                })
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("queries");
    }

    private void countEvents() {
        one.messaging().subscribe("test", event -> received.incrementAndGet());
        one.messaging().onEventsLost(lost -> losses.incrementAndGet());
    }
}
