package io.gossipdiscovery.registries;

import static io.gossipdiscovery.registries.Servers.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ConfigurableApplicationContext;

/** Calls a service up to 200 times a second, one call after the other. */
final class Load implements AutoCloseable {
    /** Stands for the port of a call that has failed. */
    static final int FAILED = -1;

    private static final int WINDOW = 48;

    private final String service;
    private final List<Integer> answers = Collections.synchronizedList(new ArrayList<>());
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private volatile ConfigurableApplicationContext caller;

    Load(ConfigurableApplicationContext caller, String service) {
        this.caller = caller;
        this.service = service;
        thread.scheduleWithFixedDelay(this::call, 0, 5, TimeUnit.MILLISECONDS);
    }

    private void call() {
        try {
            answers.add(Application.call(caller, service));
        } catch (RuntimeException e) {
            failures.add("call " + answers.size() + ": " + e);
            answers.add(FAILED);
        }
    }

    /** Stops the former caller after its last call. */
    void replaceCaller(ConfigurableApplicationContext next) {
        ConfigurableApplicationContext former = caller;
        CompletableFuture.runAsync(() -> caller = next, thread).join();
        former.close();
    }

    /** Waits until exactly these ports get the calls, each within 10 points of an even share. */
    void awaitEvenShares(List<Integer> ports) {
        int start = answers.size();
        await().atMost(LIMIT).untilAsserted(() -> {
            List<Integer> all = List.copyOf(answers);
            assertThat(all.size()).isGreaterThanOrEqualTo(start + WINDOW);
            List<Integer> last = all.subList(all.size() - WINDOW, all.size());
            assertThat(last).hasSameElementsAs(ports);
            for (int port : ports) {
                assertThat(100.0 * Collections.frequency(last, port) / WINDOW)
                        .isCloseTo(100.0 / ports.size(), within(10.0));
            }
        });
    }

    List<String> failures() {
        return failures;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
