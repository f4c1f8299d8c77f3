package io.gossipdiscovery.demo;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/** One process of {@code shop}, and the processes of {@code orders} that it calls. */
final class SampleSystem implements AutoCloseable {
    private final List<Path> libraries;
    private final SampleProcess shop;
    private final List<SampleProcess> orders = new ArrayList<>();
    private Optional<SampleProcess> frozen = Optional.empty();
    private int ordersStarted;

    /** Starts {@code shop}, and does not wait for it. All processes get the libraries. */
    SampleSystem(List<Path> libraries, String... settings) {
        this.libraries = libraries;
        shop = new SampleProcess("shop", "shop-1", libraries, List.of(settings));
    }

    SampleProcess shop() {
        return shop;
    }

    /** Returns the running instances of {@code orders}, oldest first, without the frozen one. */
    List<SampleProcess> orders() {
        forgetEnded();
        return List.copyOf(orders);
    }

    Optional<SampleProcess> frozen() {
        forgetEnded();
        return frozen;
    }

    /** The user may end a process from outside, and nothing must wait for it afterwards. */
    private void forgetEnded() {
        orders.removeIf(it -> !it.isAlive());
        frozen = frozen.filter(SampleProcess::isAlive);
    }

    SampleProcess newest() {
        return orders.get(orders.size() - 1);
    }

    /** Starts instances of {@code orders}, and waits until {@code shop} lists them. */
    void startOrders(int count, String... settings) {
        forgetEnded();
        for (int i = 0; i < count; i++) {
            orders.add(new SampleProcess("orders", "orders-" + ++ordersStarted, libraries, List.of(settings)));
        }
        awaitListed();
    }

    /**
     * Ends the newest instance of {@code orders}, and returns how long {@code shop} still listed
     * it.
     */
    Duration endNewest(Consumer<SampleProcess> ending) {
        SampleProcess process = newest();
        Duration listed = removeNewest(ending);
        process.awaitEnd();
        return listed;
    }

    /** Freezes the newest instance of {@code orders}, and returns how long {@code shop} still listed it. */
    Duration freezeNewest() {
        frozen = Optional.of(newest());
        return removeNewest(SampleProcess::freeze);
    }

    /** Resumes the frozen instance, and returns how long {@code shop} needed to list it again. */
    Duration resume() {
        orders.add(frozen.orElseThrow());
        frozen = Optional.empty();
        long start = System.nanoTime();
        newest().resume();
        awaitListed();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private Duration removeNewest(Consumer<SampleProcess> action) {
        SampleProcess process = newest();
        long start = System.nanoTime();
        action.accept(process);
        orders.remove(process);
        await("shop no longer lists " + process.name()).until(() -> !listed().contains(process.url()));
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void awaitListed() {
        List<String> urls = orders.stream().map(SampleProcess::url).toList();
        await("shop lists " + urls).until(this::listed, it -> it.containsAll(urls));
    }

    private Set<String> listed() {
        return shop.get("/instances").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
    }

    static ConditionFactory await(String description) {
        return Awaitility.await(description)
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50));
    }

    @Override
    public void close() {
        shop.kill();
        orders.forEach(SampleProcess::kill);
        frozen.ifPresent(SampleProcess::kill);
    }
}
