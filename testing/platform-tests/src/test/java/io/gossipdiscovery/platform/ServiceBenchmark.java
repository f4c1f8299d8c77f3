package io.gossipdiscovery.platform;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.platform.shop.Call;
import io.gossipdiscovery.platform.shop.Route;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Prints the table of benchmarks.md that compares gossip with a Service. Both get the same calls at
 * the same time, for the same pods. Each fault strikes each pod in turn, because it is a matter of
 * luck to which pods the kept connections lead.
 */
@ExtendWith(KubernetesExtension.class)
class ServiceBenchmark {
    /** The length of each fault. It is shorter than the liveness probe needs for a restart. */
    private static final int SECONDS = 20;

    /** What a team that relies on its Services would set. */
    private static final String PROBES =
            """
            spec:
              template:
                spec:
                  containers:
                    - name: orders
                      readinessProbe: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
                      livenessProbe: {periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
                      lifecycle: {preStop: {sleep: {seconds: 5}}}
            """;

    private final StringBuilder table =
            new StringBuilder(
                    "| case | gossip-discovery | `Service`, kept connections | `Service`, a new connection for each call |\n|---|---|---|---|\n");

    @Test
    void compare(Shop shop) {
        assumeTrue(shop.cluster().lab() != null, "Only in the lab can a test freeze a pod");
        Namespace namespace = shop.namespace();
        namespace.patch("orders", PROBES);
        Traffic traffic = shop.callOrders();
        traffic.continueFor(SECONDS);
        Consumer<String> heal = pod -> namespace.get(pod, "/fault");

        Calls errors =
                onEachPod(shop, traffic, pod -> namespace.get(pod, "/fault?fail=true"), heal);
        row("A pod answers 500 and stays ready: failed calls", errors, Calls::failed);
        Calls slow = onEachPod(shop, traffic, pod -> namespace.get(pod, "/fault?delay=1000"), heal);
        row(
                "A pod takes 1 s instead of 20 ms: calls that take over 1 s",
                slow,
                it -> it.slowerThan(1000));
        Calls frozen =
                onEachPod(
                        shop,
                        traffic,
                        pod -> signal(shop, "STOP", pod),
                        pod -> signal(shop, "CONT", pod));
        row("A pod is frozen: failed calls", frozen, Calls::failed);
        Calls killed = onEachPod(shop, traffic, pod -> signal(shop, "KILL", pod), pod -> {});
        row("A pod is killed: failed calls", killed, Calls::failed);

        int first = traffic.round();
        namespace.kubectl("rollout", "restart", "deployment/orders");
        List<String> updated = shop.awaitOrders();
        traffic.awaitServedBy(updated);
        row("A rolling update: failed calls", traffic.callsFrom(first), Calls::failed);

        traffic.continueFor(SECONDS);
        namespace.kubectl("scale", "deployment/orders", "--replicas=" + (Shop.REPLICAS + 1));
        List<String> added = new ArrayList<>(namespace.awaitReady(Shop.ORDERS, Shop.REPLICAS + 1));
        added.removeAll(updated);
        first = traffic.round();
        traffic.continueFor(60);
        row(
                "A fourth pod is ready: its calls in the first minute",
                traffic.callsFrom(first),
                it -> it.answeredBy(added));

        traffic.stop();
        System.out.println(table);
    }

    /** Returns the calls that began during the faults. */
    private static Calls onEachPod(
            Shop shop, Traffic traffic, Consumer<String> begin, Consumer<String> end) {
        List<Call> calls = new ArrayList<>();
        List<String> pods = shop.awaitOrders();
        for (String pod : pods) {
            int first = traffic.round();
            begin.accept(pod);
            traffic.continueFor(SECONDS);
            int last = traffic.round();
            end.accept(pod);
            shop.awaitOrders();
            traffic.awaitServedBy(pods);
            calls.addAll(traffic.callsFrom(first).before(last).list());
        }
        return new Calls(calls);
    }

    /** Finds the process of a pod by its environment, which holds the unique name of that pod. */
    private static void signal(Shop shop, String signal, String pod) {
        String find =
                "{ grep -lsxz HOSTNAME=" + pod + " /proc/[0-9]*/environ || true; } | cut -d/ -f3";
        shop.cluster().shell(Path.of("."), "kill -" + signal + " $(" + find + ")");
    }

    private void row(String title, Calls calls, UnaryOperator<Calls> part) {
        table.append("| ").append(title);
        for (Route route : Route.values()) {
            Calls all = calls.on(route);
            table.append(" | %d of %d".formatted(part.apply(all).count(), all.count()));
        }
        table.append(" |\n");
    }
}
