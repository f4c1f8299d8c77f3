package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.calls.NamedBalancer;
import io.gossipdiscovery.internal.calls.balancer.Balancer;
import io.gossipdiscovery.internal.calls.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.calls.metrics.CallGraph;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Gap;
import io.gossipdiscovery.internal.calls.metrics.CallGraph.Missing;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes ask each other for their calls. */
class CallGraphTest {

    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    @Tag("slow")
    void anyNodeDiagnosesFailingCallsButOnlyTheCallerListsThemAsItsProblem() {
        RunningNode stock = nodes.start();
        RunningNode job = nodes.start(stock);
        Nodes.awaitAllKnown(stock, job);
        job.diagnostics().setApplication("job");
        Balancer<String> balancer = new Balancer<>(host -> new Target(host, 80), () -> 0.5, Duration.ZERO, true);
        for (int age = 29; age >= 0; age--) {
            balancer.foundNoInstance(System.nanoTime() - TimeUnit.SECONDS.toNanos(age));
        }
        job.diagnostics().add(new NamedBalancer("stock", balancer));
        await("the caller has the problem")
                .until(() -> !job.diagnostics().problems().isEmpty());

        Diagnosis found = stock.diagnostics().diagnose();

        assertThat(found.problems())
                .map(it -> it.subject() + " " + it.affected())
                .containsExactly("stock [job]");
        assertThat(found.callGraph().missing()).isEmpty();
        assertThat(stock.diagnostics().problems()).isEmpty();
        job.diagnostics().diagnose();
        for (RunningNode node : List.of(stock, job)) {
            await("the history has the outage").until(() -> !outages(node).isEmpty());
            assertThat(outages(node)).containsExactly("stock");
        }
    }

    private static List<String> outages(RunningNode node) {
        return node.diagnostics().history().stream()
                .filter(it -> it.kind() == HistoryEntry.Kind.CALLS_FAILED)
                .map(HistoryEntry::service)
                .toList();
    }

    @Test
    void membersThatHangSendInvalidDataOrRunAnOldVersionAreReportedAsMissing() {
        RunningNode asking = nodes.start();
        RunningNode hanging = nodes.start(asking);
        RunningNode nonsense = nodes.start(asking);
        RunningNode old = nodes.start(asking);
        Nodes.awaitAllKnown(asking, hanging, nonsense, old);
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        hanging.messaging().respond(DiagnosisSource.QUERY, query -> never.join());
        nonsense.messaging().respond(DiagnosisSource.QUERY, query -> new byte[] {-1, -1, 7});
        old.messaging().respond(DiagnosisSource.QUERY, query -> null).close();

        CallGraph graph = asking.diagnostics().diagnose().callGraph();
        never.complete(null);

        assertThat(graph.asked()).isEqualTo(4);
        assertThat(graph.missing())
                .containsExactlyInAnyOrder(
                        missing(hanging, Gap.SILENT), missing(nonsense, Gap.INVALID), missing(old, Gap.TOO_OLD));
    }

    private static Missing missing(RunningNode node, Gap gap) {
        String name = node.self().address().toString();
        return new Missing(name, name, gap);
    }
}
