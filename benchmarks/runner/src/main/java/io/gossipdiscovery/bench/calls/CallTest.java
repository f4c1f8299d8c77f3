package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** An application that calls the providers of a service at a fixed rate. */
final class CallTest implements AutoCloseable {
    private static final String SERVICE = "provider";
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Longer than the time in which the caller reaches its full rate. */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    /** Longer than any call, which fails after 1 s without a connection or 2 s without an answer. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(7);

    /** If less than this part of the due calls is reported, the result means nothing. */
    private static final double MIN_REPORTED = 0.95;

    private final Discovery discovery;
    private final Optional<Discovery.Server> server;
    private final List<String> properties;
    private final int callsPerSecond;
    private final AppProcess caller;
    private final List<AppProcess> providers = new ArrayList<>();

    /** Starts all applications and waits until the caller makes all calls in time. */
    CallTest(Discovery discovery, int providerCount, int callsPerSecond) {
        this.discovery = discovery;
        this.callsPerSecond = callsPerSecond;
        server = discovery.startServer();
        properties =
                discovery.clientProperties(server.map(Discovery.Server::port).orElse(""));
        for (int i = 0; i < providerCount; i++) {
            providers.add(start(SERVICE));
        }
        providers.forEach(AppProcess::port);
        caller = start(
                "caller",
                "bench.service=" + SERVICE,
                "bench.calls-per-second=" + callsPerSecond,
                // Eureka's client would bring one with at most 5 connections per instance.
                "spring.http.clients.imperative.factory=jdk",
                "spring.http.clients.connect-timeout=1s",
                "spring.http.clients.read-timeout=2s",
                "spring.cloud.loadbalancer.retry.enabled=false");
        caller.port();
        providers.forEach(this::awaitFirstCall);
        RealCluster.pause(WARM_UP);
        awaitFullRate();
    }

    private AppProcess start(String name, String... more) {
        List<String> all = new ArrayList<>(properties);
        all.add("spring.application.name=" + name);
        all.addAll(List.of(more));
        return AppProcess.start(discovery.jar(), all);
    }

    AppProcess oldestProvider() {
        return providers.get(0);
    }

    /** Starts a new provider in place of the oldest one. Returns when it is ready. */
    AppProcess replaceOldestProvider() {
        providers.remove(0).process().awaitEnd();
        AppProcess provider = start(SERVICE);
        providers.add(provider);
        provider.port();
        return provider;
    }

    /**
     * Waits until a provider answers a call. Returns the time from when it was ready until then.
     */
    long awaitFirstCall(AppProcess provider) {
        String port = provider.port();
        RealCluster.await(
                "a new provider gets calls",
                () -> caller.report().firstCallTo(port).isPresent(),
                () -> "only these providers are known: " + caller.report().listed());
        long answered = caller.report().firstCallTo(port).orElseThrow().end();
        return answered - provider.report().readyAt();
    }

    void awaitAllListed() {
        Set<String> ports = providers.stream().map(AppProcess::port).collect(Collectors.toSet());
        RealCluster.await(
                "the providers " + ports + " are listed",
                () -> caller.report().listed().equals(ports),
                () -> caller.report().listed());
    }

    /** Returns what the caller has reported. */
    AppReport report() {
        return caller.report();
    }

    /**
     * Returns all calls that were due since a time, when the last of them has ended.
     *
     * @throws IllegalStateException if the caller could not make all calls in time
     */
    CallResults callsSince(long start) {
        long end = System.nanoTime();
        RealCluster.pause(CALL_TIMEOUT);
        CallResults results = new CallResults(caller.report().calls(start, end));
        if (!isComplete(results, end - start)) {
            throw new IllegalStateException("The machine is too busy for all calls: " + results);
        }
        return results;
    }

    /** Waits until a cold caller has made up for the calls that it could not make in time. */
    private void awaitFullRate() {
        RealCluster.await(
                "the caller makes all calls in time",
                () -> isComplete(recentCalls(), SECOND) && recentCalls().failed() == 0,
                this::recentCalls);
    }

    /** Returns the calls that were due between two seconds ago and one second ago. */
    private CallResults recentCalls() {
        long now = System.nanoTime();
        return new CallResults(caller.report().calls(now - 2 * SECOND, now - SECOND));
    }

    private boolean isComplete(CallResults results, long nanos) {
        return results.calls().size() >= MIN_REPORTED * callsPerSecond * nanos / SECOND;
    }

    @Override
    public void close() {
        providers.forEach(AppProcess::close);
        caller.close();
        server.ifPresent(running -> running.stop().run());
    }
}
