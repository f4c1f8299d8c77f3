package io.gossipdiscovery.bench.calls;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.bench.calls.AppReport.Call;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A registry, three providers of a service, and an application that calls them at a fixed rate without a retry. */
final class Deployment implements AutoCloseable {
    static final int PROVIDERS = 3;

    private static final String SERVICE = "provider";

    /** The number of recent calls that show whether all providers get their share. */
    private static final int SAMPLE = 30;

    final Discovery discovery;
    final long callIntervalNanos;
    private final List<String> properties;
    private final Optional<Supplier<ChildProcess>> serverStart;
    private final Deque<AppProcess> providers = new ArrayDeque<>();
    private final AppProcess caller;
    private Optional<ChildProcess> server;

    Deployment(Discovery discovery, int callsPerSecond) {
        callIntervalNanos = TimeUnit.SECONDS.toNanos(1) / callsPerSecond;
        this.discovery = discovery;
        int serverPort = freePort();
        serverStart = discovery.server(serverPort);
        server = serverStart.map(Supplier::get);
        properties = discovery.clientProperties(serverPort);
        for (int i = 0; i < PROVIDERS; i++) {
            startProvider(freePort());
        }
        caller = start(
                freePort(),
                "spring.application.name=caller",
                "bench.service=" + SERVICE,
                "bench.calls-per-second=" + callsPerSecond,
                // Eureka's client would bring one with at most 5 connections per instance.
                "spring.http.clients.imperative.factory=jdk",
                "spring.http.clients.connect-timeout=1s",
                "spring.http.clients.read-timeout=2s",
                "spring.cloud.loadbalancer.retry.enabled=false");
    }

    private AppProcess start(int port, String... more) {
        return AppProcess.startAndAwait(discovery.jar(), port, Discovery.with(properties, more));
    }

    private void startProvider(int port) {
        providers.add(start(port, "spring.application.name=" + SERVICE));
    }

    /** Returns the provider that the next fault strikes. After each repair, it is another one. */
    ChildProcess target() {
        return providers.element().process();
    }

    /** Starts the target again at its old port, which some registries never stop listing after a kill. */
    void restartTarget() {
        target().awaitEnd();
        startProvider(Integer.parseInt(providers.remove().port()));
    }

    /** Waits until the target has ended, and starts a provider at a new port. */
    void replaceTarget() {
        providers.remove().process().awaitEnd();
        startProvider(freePort());
    }

    void resumeTarget() {
        target().resume();
        providers.add(providers.remove());
    }

    /**
     * Returns whether the provider that has resumed last was left out of the round robin for a while. It normally
     * answers every third call, and threads may swap two calls, so only five calls in a row count.
     */
    boolean hasSkippedResumed(long startNanos, long endNanos) {
        String port = providers.getLast().port();
        return caller.report().calls(startNanos, endNanos).stream()
                .sorted(Comparator.comparingLong(Call::due))
                .map(it -> it.detail().equals(port) ? "x" : "-")
                .collect(Collectors.joining())
                .contains("-----");
    }

    void killServer() {
        server.ifPresent(ChildProcess::kill);
    }

    void restartServer() {
        server = serverStart.map(Supplier::get);
    }

    /** Waits until no call fails, and each provider gets its share. */
    void awaitHealthy() {
        RealCluster.await(discovery.title + " spreads all calls evenly", this::isHealthy, this::recentAnswers);
    }

    private boolean isHealthy() {
        List<String> answers = recentAnswers();
        return providers.stream().allMatch(it -> Collections.frequency(answers, it.port()) == SAMPLE / PROVIDERS);
    }

    private List<String> recentAnswers() {
        long end = System.nanoTime() - TimeUnit.SECONDS.toNanos(1);
        return caller.report().calls(end - SAMPLE * callIntervalNanos, end).stream()
                .map(Call::detail)
                .toList();
    }

    /** Returns the time from the readiness of the newest provider to its first answer. */
    long nanosUntilFirstCall() {
        AppProcess newest = providers.getLast();
        return caller.report().firstCallTo(newest.port()).orElseThrow().end()
                - newest.report().readyAt();
    }

    /** Returns how many of some consecutive calls have failed or are still waiting. */
    long failures(long startNanos, long calls) {
        return calls
                - caller.report().calls(startNanos, startNanos + calls * callIntervalNanos).stream()
                        .filter(Call::isOk)
                        .count();
    }

    @Override
    public void close() {
        providers.forEach(AppProcess::close);
        caller.close();
        server.ifPresent(ChildProcess::close);
    }
}
