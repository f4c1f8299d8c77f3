package io.gossipdiscovery.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Calls {@code orders} through {@code shop} at a steady rate, and counts the calls that fail. */
final class Traffic implements AutoCloseable {
    static final int CALLS_PER_SECOND = 20;

    private final SampleProcess shop;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** Whether each call has failed, oldest first. Guarded by this object, like {@link #isCounting}. */
    private final List<CompletableFuture<Boolean>> calls = new ArrayList<>();

    private boolean isCounting;

    /** @param failedInLastSecond the failures among the calls that began in the last second of the count */
    record Count(int calls, int failed, int failedInLastSecond) {}

    Traffic(SampleProcess shop) {
        this.shop = shop;
    }

    void start() {
        // The first calls load many classes, and further calls would queue up behind them.
        for (int i = 0; i < CALLS_PER_SECOND; i++) {
            call().join();
        }
        timer.scheduleWithFixedDelay(this::addCall, 0, 1000 / CALLS_PER_SECOND, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Boolean> call() {
        return shop.send("GET", "/").handle((order, error) -> error != null);
    }

    private synchronized void addCall() {
        if (!isCounting) {
            calls.removeIf(CompletableFuture::isDone);
        }
        calls.add(call());
    }

    /**
     * Counts the calls from the start of an event until some seconds after its end. That includes the calls that are
     * already in flight. It waits for all of them, because those to a frozen instance fail only at their timeout.
     */
    Count countDuring(Runnable event, int secondsAfter) {
        setCounting(true);
        event.run();
        int enough = calls().size() + secondsAfter * CALLS_PER_SECOND;
        List<CompletableFuture<Boolean>> counted =
                SampleSystem.await("enough calls").until(this::calls, it -> it.size() >= enough);
        setCounting(false);
        int size = counted.size();
        return new Count(size, failed(counted), failed(counted.subList(size - CALLS_PER_SECOND, size)));
    }

    private synchronized void setCounting(boolean isCounting) {
        this.isCounting = isCounting;
        calls.removeIf(CompletableFuture::isDone);
    }

    private synchronized List<CompletableFuture<Boolean>> calls() {
        return List.copyOf(calls);
    }

    private static int failed(List<CompletableFuture<Boolean>> calls) {
        return (int) calls.stream().filter(CompletableFuture::join).count();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
