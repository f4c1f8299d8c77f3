package io.gossipdiscovery.network.sites;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Calls the instances of a node's selection in round robin, one call after the other. It does not
 * retry on another instance, so each gap in the selection counts as a failed call.
 */
final class ContinuousCaller {
    private static final Duration PAUSE = Duration.ofMillis(50);

    private volatile boolean isRunning;
    private volatile CompletableFuture<Calls> result = CompletableFuture.completedFuture(Calls.NONE);

    /** Makes the first call, and continues on another thread. */
    void start(GossipDiscovery node, String service) {
        Calls first = call(node, service, Calls.NONE);
        isRunning = true;
        result = CompletableFuture.supplyAsync(
                () -> callUntilStopped(node, service, first), task -> new Thread(task, "caller").start());
    }

    /** Waits for the last call, and returns the result of all calls since the start. */
    Calls stop() {
        isRunning = false;
        return result.join();
    }

    private Calls callUntilStopped(GossipDiscovery node, String service, Calls first) {
        Calls calls = first;
        while (isRunning) {
            RealCluster.pause(PAUSE);
            calls = call(node, service, calls);
        }
        return calls;
    }

    private static Calls call(GossipDiscovery node, String service, Calls earlier) {
        List<Instance> instances = node.select(service).instances();
        if (instances.isEmpty()) {
            return earlier.plusFailure("The selection has no instance");
        }
        Instance next = instances.get(earlier.total() % instances.size());
        try {
            String answer = SiteProcess.get("http://" + next.host() + ":" + next.port() + "/");
            return answer.startsWith("200") ? earlier.plusSuccess() : earlier.plusFailure(answer);
        } catch (IOException e) {
            return earlier.plusFailure(next.host() + ": " + e);
        }
    }
}
