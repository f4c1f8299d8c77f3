package io.gossipdiscovery.calls.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Gap;
import io.gossipdiscovery.internal.report.calls.CallGraph.Missing;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.model.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes ask each other for their calls. */
class CallGraphTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    @Test
    @Tag("slow")
    void anyNodeDiagnosesFailingCallsButOnlyTheCallerListsThemAsItsProblem() {
        Node stock = startWithModule();
        Node job = startWithModule();
        awaitLabels(2);
        NodeCalls.of(job).local().setApplication("job");
        PriorityBalancer<String> balancer = new PriorityBalancer<>(
                "stock", host -> new Target(host, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO));
        for (int age = 29; age >= 0; age--) {
            balancer.engine().foundNoInstance(System.nanoTime() - TimeUnit.SECONDS.toNanos(age));
            balancer.countNoInstance(System.nanoTime() - TimeUnit.SECONDS.toNanos(age));
        }
        NodeCalls.of(job).add(new NamedBalancer(balancer));
        await("the caller has the problem")
                .atMost(LIMIT)
                .until(() -> !job.diagnostics().problems().isEmpty());

        Diagnosis found = stock.diagnostics().diagnose();

        assertThat(found.problems())
                .map(it -> it.subject() + " " + it.affected())
                .containsExactly("stock [job]");
        assertThat(found.callGraph().missing()).isEmpty();
        assertThat(stock.diagnostics().problems()).isEmpty();
        job.diagnostics().diagnose();
        for (Node node : List.of(stock, job)) {
            await("the history has the outage").until(() -> !outages(node).isEmpty());
            assertThat(outages(node)).containsExactly("stock");
        }
    }

    private static List<String> outages(Node node) {
        return node.history().entries().stream()
                .filter(it -> it.kind() == HistoryEntry.Kind.CALLS_FAILED)
                .map(HistoryEntry::service)
                .toList();
    }

    @Test
    void membersThatHangOrSendInvalidDataAreMissingButThoseWithoutTheModuleAreNot() {
        Node asking = startWithModule();
        Node hanging = startWithModule();
        Node nonsense = startWithModule();
        start();
        awaitLabels(3);
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        hanging.messaging().respond(NodeCalls.QUERY, query -> never.join());
        nonsense.messaging().respond(NodeCalls.QUERY, query -> new byte[] {-1, -1, 7});

        CallGraph graph = asking.diagnostics().diagnose().callGraph();
        never.complete(null);

        assertThat(graph.asked()).isEqualTo(3);
        assertThat(graph.missing())
                .containsExactlyInAnyOrder(missing(hanging, Gap.SILENT), missing(nonsense, Gap.INVALID));
    }

    @Test
    void aMemberWithoutTheModuleIsNoProblemAndDiagnosesOnlyDiscovery() {
        Node counting = startWithModule();
        Node plain = start();
        plain.register(Instance.of("stock", "stock-1", "127.0.0.1", 8080));
        awaitLabels(1);
        await().atMost(LIMIT).until(() -> !counting.catalog().all("stock").isEmpty());

        assertThat(counting.diagnostics().diagnose().problems()).isEmpty();
        assertThat(plain.diagnostics().diagnose()).isEqualTo(new Diagnosis(List.of(), null));
    }

    private static Missing missing(Node node, Gap gap) {
        String name = node.self().address().toString();
        return new Missing(name, name, gap);
    }

    private Node startWithModule() {
        Node node = start();
        NodeCalls.of(node);
        return node;
    }

    private Node start() {
        NodeConfig config = NodeConfig.local().cluster("calls").bind("127.0.0.1", 0);
        Node node = Node.start(
                nodes.isEmpty()
                        ? config
                        : config.seeds(nodes.get(0).self().address().toString()));
        nodes.add(node);
        return node;
    }

    /** Waits until each node knows all members, of which so many have the module. */
    private void awaitLabels(int count) {
        for (Node node : nodes) {
            await().atMost(LIMIT)
                    .until(() -> node.members().size() == nodes.size()
                            && node.members().stream().filter(CallsModule::isIn).count() == count);
        }
    }
}
