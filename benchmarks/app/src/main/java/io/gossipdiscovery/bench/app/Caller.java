package io.gossipdiscovery.bench.app;

import jakarta.annotation.PreDestroy;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Calls a service at a rate that grows to a fixed one, and reports each call. */
@Component
@ConditionalOnProperty("bench.service")
class Caller {

    /** Maximum number of calls at the same time. Further calls wait. */
    private static final int THREADS = 200;

    /** Time until the full rate. A cold JVM cannot make so many calls yet. */
    private static final double RAMP_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService calls = Executors.newFixedThreadPool(THREADS);
    private final String service;
    private final long callIntervalNanos;
    private final RestClient client;
    private double dueCalls;

    Caller(
            @Value("${bench.service}") String service,
            @Value("${bench.calls-per-second}") int callsPerSecond,
            @LoadBalanced RestClient.Builder builder) {
        this.service = service;
        this.callIntervalNanos = TimeUnit.SECONDS.toNanos(1) / callsPerSecond;
        this.client = builder.build();
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        long start = System.nanoTime();
        AtomicLong next = new AtomicLong(start);
        timer.scheduleAtFixedRate(
                () -> {
                    long due = next.getAndAdd(callIntervalNanos);
                    dueCalls += Math.min(1, (due - start) / RAMP_UP_NANOS);
                    if (dueCalls >= 1) {
                        dueCalls--;
                        calls.execute(() -> call(due));
                    }
                },
                0,
                callIntervalNanos,
                TimeUnit.NANOSECONDS);
    }

    /**
     * Makes a call.
     *
     * @param due planned start. If all threads are busy, the waiting time counts too.
     */
    private void call(long due) {
        String result;
        try {
            String port =
                    client.get().uri("http://" + service + "/port").retrieve().body(String.class);
            result = "ok " + port;
        } catch (RuntimeException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            result = "failed " + cause.getClass().getSimpleName();
        }
        Report.print("call", due, System.nanoTime(), result);
    }

    @PreDestroy
    void stop() {
        timer.shutdownNow();
        calls.shutdownNow();
    }
}
