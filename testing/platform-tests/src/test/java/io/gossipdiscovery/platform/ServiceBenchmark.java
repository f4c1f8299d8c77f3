package io.gossipdiscovery.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.platform.shop.Call;
import io.gossipdiscovery.platform.shop.Route;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Prints the table of benchmarks.md that compares gossip with a Service. Both get the same calls at
 * the same time, for the same pods. Each fault strikes each pod in turn, because it is a matter of
 * luck to which pods the keep-alive connections lead.
 */
@ExtendWith(KubernetesExtension.class)
class ServiceBenchmark {
    /** The length of each fault. It is shorter than the liveness probe needs for a restart. */
    private static final int SECONDS = 15;

    private static final int QUIET_CALLERS = 3;

    /** What a team that relies on its Services would set. */
    private static final String PROBES = """
            spec:
              template:
                spec:
                  containers:
                    - name: orders
                      readinessProbe: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
                      livenessProbe: {periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
                      lifecycle: {preStop: {sleep: {seconds: 5}}}
            """;

    private final StringBuilder table = new StringBuilder(
            "| GETs + POSTs that fail | of | gossip-discovery | `Service`, keep-alive connections | `Service`, a new connection for each call |\n|---|---|---|---|---|\n");

    private final Shop shop;
    private final Namespace namespace;
    private Traffic traffic;

    ServiceBenchmark(Shop shop) {
        this.shop = shop;
        namespace = shop.namespace();
    }

    @Test
    void compare() {
        assumeTrue(shop.cluster().lab() != null, "Only in the lab can a test freeze a pod");
        namespace.patch("orders", PROBES);
        traffic = shop.callOrders();
        traffic.continueFor(SECONDS);
        try {
            netty();
            faultyPods();
            quietCallers();
            lostMachine();
            changes();
            http2();
        } finally {
            System.out.println(table);
        }
    }

    private void netty() {
        List<String> pods = shop.awaitOrders();
        pods.forEach(pod -> namespace.get(pod, "/netty?service=netty&port=8090"));
        namespace.kubectl("expose", "deployment/orders", "--name=netty", "--port=80", "--target-port=8090");
        traffic = shop.call("netty").countOnceServedBy(pods);
        traffic.continueFor(SECONDS);
        row("A pod answers 500 on Netty", withFault("status=500", List.of(traffic)), Calls::failed);
        traffic = shop.callOrders();
    }

    private void faultyPods() {
        List<Traffic> busy = List.of(traffic);
        row("A pod answers 500 on Tomcat", withFault("status=500", busy), Calls::failed);
        row("A pod answers 502 on Tomcat", withFault("status=502", busy), Calls::failed);
        row(
                "A pod takes 1 s instead of 20 ms: calls that take over 1 s",
                withFault("delay=1000", busy),
                it -> it.slowerThan(1000));
        row("A pod is frozen", onEachPod(busy, pod -> signal("STOP", pod), pod -> signal("CONT", pod)), Calls::failed);
        row("A pod is killed", onEachPod(busy, pod -> signal("KILL", pod), pod -> {}), Calls::failed);
    }

    /** Each of these callers has to learn of the fault by itself. */
    private void quietCallers() {
        namespace.addApplication("checkout");
        namespace.kubectl("scale", "deployment/checkout", "--replicas=" + QUIET_CALLERS);
        List<Traffic> quiet = namespace.awaitReady("app=checkout", QUIET_CALLERS).stream()
                .map(pod -> new Traffic(path -> namespace.get(pod, path), "orders", "orders", 3000))
                .toList();
        traffic.continueFor(SECONDS);
        row("A pod answers 500 on Tomcat, to three quiet callers", withFault("status=500", quiet), Calls::failed);
        namespace.kubectl("delete", "deployment/checkout", "--cascade=foreground");
    }

    private void lostMachine() {
        String own = namespace.pod(shop.awaitStorefront()).node();
        String lost = namespace.pods(Shop.ORDERS).stream()
                .map(Pod::node)
                .filter(it -> !it.equals(own))
                .findFirst()
                .orElseThrow();
        Command script = shop.cluster().script();
        row(
                "A machine is lost for a minute",
                new Calls(during(
                        60,
                        List.of(traffic),
                        () -> script.run("disconnect", lost),
                        () -> script.run("reconnect", lost))),
                Calls::failed);
    }

    private void changes() {
        int first = traffic.round();
        namespace.kubectl("rollout", "restart", "deployment/orders");
        List<String> updated = shop.awaitOrders();
        traffic.awaitServedBy(updated);
        row("A rolling update", traffic.callsFrom(first), Calls::failed);

        traffic.continueFor(SECONDS);
        namespace.kubectl("scale", "deployment/orders", "--replicas=" + (Shop.REPLICAS + 1));
        List<String> added = new ArrayList<>(namespace.awaitReady(Shop.ORDERS, Shop.REPLICAS + 1));
        added.removeAll(updated);
        first = traffic.round();
        traffic.continueFor(30);
        row("A fourth pod is ready: its calls in the first 30 s", traffic.callsFrom(first), it -> it.answeredBy(added));
        namespace.kubectl("scale", "deployment/orders", "--replicas=" + Shop.REPLICAS);
    }

    /** The client upgrades its connections, and both controls then keep them. */
    private void http2() {
        namespace.kubectl("set", "env", "deployment/orders", "SERVER_HTTP2_ENABLED=true");
        traffic = shop.callOrders();
        traffic.continueFor(SECONDS);
        assertThat(shop.awaitOrders())
                .map(pod -> namespace.get(pod, "/protocol"))
                .containsOnly("HTTP/2.0");
        row("A pod answers 500 over HTTP/2", withFault("status=500", List.of(traffic)), Calls::failed);
    }

    private Calls withFault(String fault, List<Traffic> measured) {
        return onEachPod(measured, pod -> namespace.get(pod, "/fault?" + fault), pod -> namespace.get(pod, "/fault"));
    }

    private Calls onEachPod(List<Traffic> measured, Consumer<String> begin, Consumer<String> end) {
        List<Call> calls = new ArrayList<>();
        for (String pod : shop.awaitOrders()) {
            calls.addAll(during(SECONDS, measured, () -> begin.accept(pod), () -> end.accept(pod)));
        }
        return new Calls(calls);
    }

    /** Returns the calls that began during a fault. */
    private List<Call> during(int seconds, List<Traffic> measured, Runnable begin, Runnable end) {
        List<Integer> first = measured.stream().map(Traffic::round).toList();
        begin.run();
        traffic.continueFor(seconds);
        List<Integer> last = measured.stream().map(Traffic::round).toList();
        end.run();
        traffic.awaitServedBy(shop.awaitOrders());
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < measured.size(); i++) {
            calls.addAll(
                    measured.get(i).callsFrom(first.get(i)).before(last.get(i)).list());
        }
        return calls;
    }

    /** Finds the process of a pod by its environment, which holds the unique name of that pod. */
    private void signal(String signal, String pod) {
        String find = "{ grep -lsxz HOSTNAME=" + pod + " /proc/[0-9]*/environ || true; } | cut -d/ -f3";
        shop.cluster().shell(Path.of("."), "kill -" + signal + " $(" + find + ")");
    }

    private void row(String title, Calls calls, UnaryOperator<Calls> part) {
        table.append("| %s | %d".formatted(title, calls.on(Route.GOSSIP).count()));
        for (Route route : Route.values()) {
            Calls counted = part.apply(calls.on(route));
            table.append(" | %d + %d"
                    .formatted(counted.by("GET").count(), counted.by("POST").count()));
        }
        table.append(" |\n");
    }
}
