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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Prints the table of docs/internals/benchmarks.md that compares gossip with a Service. One caller has our load balancer and also
 * calls the Service, and a second one runs in the default mode. Both call the same pods at the same time. Each fault
 * strikes each pod in turn, because it is a matter of luck to which pods the keep-alive connections lead.
 */
@ExtendWith(KubernetesExtension.class)
@StorefrontWithCalls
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

    /** The caller with the starter alone shares the other caller's machine, so that a lost machine strikes both alike. */
    private static final String ON_MACHINE = "spec: {template: {spec: {nodeName: %s}}}";

    /** The calls of the same period, from the caller in the default mode and from those with our load balancer. */
    private record Sample(Calls byDefault, Calls balanced) {}

    private final StringBuilder table = new StringBuilder(
            "| failed calls | the starter | with the calls module | `Service`, keep-alive connections | `Service`, a new connection for each call |\n|---|---|---|---|---|\n");

    private final Shop shop;
    private final Namespace namespace;
    private Traffic traffic;
    private Traffic defaultTraffic;

    ServiceBenchmark(Shop shop) {
        this.shop = shop;
        namespace = shop.namespace();
    }

    @Test
    void compare() {
        assumeTrue(shop.cluster().lab() != null, "Only in the lab can a test freeze a pod");
        namespace.patch("orders", PROBES);
        namespace.addApplication("payments");
        namespace.patch(
                "payments",
                ON_MACHINE.formatted(namespace.pod(shop.awaitStorefront()).node()));
        namespace.awaitRollout("payments");
        call("orders");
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

    private void call(String service) {
        List<String> pods = shop.awaitOrders();
        String caller = namespace.awaitReady("app=payments", 1).get(0);
        traffic = shop.call(service).countOnceServedBy(pods);
        defaultTraffic = new Traffic(path -> namespace.get(caller, path), service, service).countOnceServedBy(pods);
    }

    private void netty() {
        List<String> pods = shop.awaitOrders();
        pods.forEach(pod -> namespace.get(pod, "/netty?service=netty&port=8090"));
        namespace.kubectl("expose", "deployment/orders", "--name=netty", "--port=80", "--target-port=8090");
        call("netty");
        traffic.continueFor(SECONDS);
        row("A pod answers 500 on Netty", withFault("status=500", List.of(traffic)), Calls::failed);
        call("orders");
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
        List<Sample> byDefault = quietCalls();
        namespace.rollOut("checkout", Image.WITH_CALLS);
        List<Sample> balanced = quietCalls();
        List<Sample> both = IntStream.range(0, balanced.size())
                .mapToObj(it -> new Sample(
                        byDefault.get(it).balanced(), balanced.get(it).balanced()))
                .toList();
        row("A pod answers 500 on Tomcat, to three quiet callers", both, Calls::failed);
        namespace.kubectl("delete", "deployment/checkout", "--cascade=foreground");
    }

    private List<Sample> quietCalls() {
        namespace.awaitRollout("checkout");
        List<Traffic> quiet = namespace.awaitReady("app=checkout", QUIET_CALLERS).stream()
                .map(pod -> new Traffic(path -> namespace.get(pod, path), "orders", "orders", 3000))
                .toList();
        traffic.continueFor(SECONDS);
        return withFault("status=500", quiet);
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
                List.of(during(
                        List.of(traffic),
                        () -> {
                            script.run("disconnect", lost);
                            traffic.continueFor(60);
                        },
                        () -> script.run("reconnect", lost))),
                Calls::failed);
    }

    private void changes() {
        Runnable update = () -> {
            namespace.kubectl("rollout", "restart", "deployment/orders");
            shop.awaitOrders();
        };
        row("A rolling update", List.of(during(List.of(traffic), update, () -> {})), Calls::failed);
        List<String> updated = shop.awaitOrders();

        traffic.continueFor(SECONDS);
        namespace.kubectl("scale", "deployment/orders", "--replicas=" + (Shop.REPLICAS + 1));
        List<String> added = new ArrayList<>(namespace.awaitReady(Shop.ORDERS, Shop.REPLICAS + 1));
        added.removeAll(updated);
        Sample sample = during(
                List.of(traffic),
                () -> traffic.continueFor(30),
                () -> namespace.kubectl("scale", "deployment/orders", "--replicas=" + Shop.REPLICAS));
        row("A fourth pod is ready: its calls in the first 30 s", List.of(sample), it -> it.answeredBy(added));
    }

    /** The client upgrades its connections, and both controls then keep them. */
    private void http2() {
        namespace.kubectl("set", "env", "deployment/orders", "SERVER_HTTP2_ENABLED=true");
        call("orders");
        traffic.continueFor(SECONDS);
        assertThat(shop.awaitOrders())
                .map(pod -> namespace.get(pod, "/protocol"))
                .containsOnly("HTTP/2.0");
        row("A pod answers 500 over HTTP/2", withFault("status=500", List.of(traffic)), Calls::failed);
    }

    private List<Sample> withFault(String fault, List<Traffic> measured) {
        return onEachPod(measured, pod -> namespace.get(pod, "/fault?" + fault), pod -> namespace.get(pod, "/fault"));
    }

    private List<Sample> onEachPod(List<Traffic> measured, Consumer<String> begin, Consumer<String> end) {
        List<Sample> samples = new ArrayList<>();
        for (String pod : shop.awaitOrders()) {
            Runnable fault = () -> {
                begin.accept(pod);
                traffic.continueFor(SECONDS);
            };
            samples.add(during(measured, fault, () -> end.accept(pod)));
        }
        return samples;
    }

    /** Returns the calls that began during a fault. */
    private Sample during(List<Traffic> measured, Runnable fault, Runnable repair) {
        List<Integer> first = measured.stream().map(Traffic::round).toList();
        int defaultFirst = defaultTraffic.round();
        fault.run();
        List<Integer> last = measured.stream().map(Traffic::round).toList();
        int defaultLast = defaultTraffic.round();
        repair.run();
        List<String> pods = shop.awaitOrders();
        traffic.awaitServedBy(pods);
        defaultTraffic.awaitServedBy(pods);
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < measured.size(); i++) {
            calls.addAll(
                    measured.get(i).callsFrom(first.get(i)).before(last.get(i)).list());
        }
        return new Sample(defaultTraffic.callsFrom(defaultFirst).before(defaultLast), new Calls(calls));
    }

    /** Finds the process of a pod by its environment, which holds the unique name of that pod. */
    private void signal(String signal, String pod) {
        String find = "{ grep -lsxz HOSTNAME=" + pod + " /proc/[0-9]*/environ || true; } | cut -d/ -f3";
        shop.cluster().shell(Path.of("."), "kill -" + signal + " $(" + find + ")");
    }

    private void row(String title, List<Sample> samples, UnaryOperator<Calls> part) {
        table.append("| ").append(title);
        cell(samples.stream().map(it -> it.byDefault().on(Route.GOSSIP)), part);
        for (Route route : Route.values()) {
            cell(samples.stream().map(it -> it.balanced().on(route)), part);
        }
        table.append(" |\n");
    }

    private void cell(Stream<Calls> periods, UnaryOperator<Calls> part) {
        Calls all = new Calls(periods.flatMap(it -> it.list().stream()).toList());
        table.append(" | %d of %d".formatted(part.apply(all).count(), all.count()));
    }
}
