package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterDiagnosis;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.internal.report.calls.CallGraph.Metrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.UncountedEdge;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "calls",
        description = {
            "Lists which application calls which service, with the calls of the last minute.",
            "Only calls through the load balancer of gossip-discovery-calls are counted.",
            "The answer is no if most calls of an application to a service fail,",
            "except with --mermaid. A status such as 404 is a client error (4xx), not an error."
        })
final class CallsCommand extends ClusterCommand {

    /** The characters that could end a label of Mermaid, or begin markup in it. */
    private static final Pattern SPECIAL = Pattern.compile("[^\\w .:/-]");

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "List only its callers and the services that it calls")
    private String service = "";

    @Option(names = "--mermaid", description = "Print a Mermaid flowchart")
    private boolean isMermaid;

    @Option(names = "--all", description = "Ask each node of a large cluster directly, instead of a sample")
    private boolean asksAll;

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException {
        ClusterView view = cluster.view();
        ClusterDiagnosis all = diagnose(cluster, view);
        ClusterDiagnosis calls = service.isEmpty() ? all : all.around(service);
        CallGraph graph = calls.callGraph();
        if (graph == null) {
            return new Answer(true, calls, List.of()).with(calls, Set.of());
        }
        List<String> called = Stream.concat(
                        graph.edges().stream().map(Edge::service),
                        graph.uncounted().stream().map(UncountedEdge::service))
                .toList();
        if (!service.isEmpty()
                && called.isEmpty()
                && view.catalog().all(service).isEmpty()) {
            return Answer.unknown(
                            "No service is called " + service + ".",
                            service,
                            view.catalog().services())
                    .with(calls, Set.of());
        }
        if (isMermaid) {
            return new Answer(true, calls, mermaid(calls, view));
        }
        List<String> text =
                new ArrayList<>(called.isEmpty() ? List.of() : table(graph).text());
        if (called.stream().noneMatch(it -> service.isEmpty() || it.equalsIgnoreCase(service))) {
            text.add("No caller with " + CallsModule.LABEL + " since "
                    + graph.since().truncatedTo(ChronoUnit.SECONDS) + ".");
        }
        text.addAll(served(graph.uncounted(), Objects.requireNonNull(all.callGraph())));
        text.addAll(calls.faults());
        text.addAll(coverage(view));
        return new Answer(true, calls, text).with(calls, Set.of());
    }

    private ClusterDiagnosis diagnose(ClusterClient cluster, ClusterView view)
            throws ClusterClient.NoAnswerException, InterruptedException {
        if (view.withCalls().isEmpty()) {
            return ClusterDiagnosis.of(cluster, view)
                    .withUnknownCalls(
                            view, "To see them, add io.gossipdiscovery:gossip-discovery-calls to the applications.");
        }
        return asksAll ? ClusterDiagnosis.ofAllCalls(cluster, view) : ClusterDiagnosis.of(cluster, view);
    }

    /** Returns a line if some members lack the module, because their calls are not listed. */
    private static List<String> coverage(ClusterView view) {
        int withCalls = view.withCalls().size();
        int all = view.live().size();
        return withCalls == all
                ? List.of()
                : List.of("Only nodes with %s report their calls: %s of %s."
                        .formatted(CallsModule.LABEL, withCalls, all));
    }

    private static Table table(CallGraph graph) {
        Table table = new Table(
                "caller", "nodes", "service", "calls in 60 s", "errors", "4xx", "p95 latency", "last call", "status");
        for (Edge it : graph.edges()) {
            table.add(
                    it.caller(),
                    it.members(),
                    it.service(),
                    it.lastMinute().calls(),
                    it.lastMinute().errors(),
                    it.lastMinute().clientErrors(),
                    latency(it.lastMinute()),
                    it.lastCall().truncatedTo(ChronoUnit.SECONDS),
                    it.failing() ? "failing" : "");
        }
        for (UncountedEdge it : graph.uncounted()) {
            table.add(it.caller(), it.members(), it.service(), "not counted", "", "", "", "", "");
        }
        return table;
    }

    /** Returns a table of the requests that the targets of uncounted calls have served, if they have measured any. */
    private static List<String> served(List<UncountedEdge> uncounted, CallGraph graph) {
        Table table = ServicesCommand.metricsTable();
        graph.services().stream()
                .filter(it -> it.source() == CallGraph.Source.INSTANCES)
                .filter(it -> uncounted.stream().map(UncountedEdge::service).anyMatch(it.service()::equalsIgnoreCase))
                .forEach(it -> ServicesCommand.addRow(table, it.service(), it.lastMinute()));
        return table.data().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("", "Served by the instances, for all callers:"), table.text().stream())
                        .toList();
    }

    /** Returns the p95 latency, and the number of calls that are still waiting. */
    static String latency(Metrics it) {
        return (it.p95Millis() == 0 ? "-" : Sentences.duration(it.p95Millis()))
                + (it.waiting() == 0 ? "" : " (" + it.waiting() + " waiting)");
    }

    private static List<String> mermaid(ClusterDiagnosis calls, ClusterView view) {
        List<String> lines = new ArrayList<>(List.of("flowchart LR"));
        Map<String, String> ids = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Edge it : calls.edges()) {
            String arrow = it.failing() ? " -. failing .-> " : " --> ";
            lines.add("    " + node(it.caller(), ids) + arrow + node(it.service(), ids));
        }
        for (UncountedEdge it : calls.uncounted()) {
            lines.add("    " + node(it.caller(), ids) + " -- not counted --> " + node(it.service(), ids));
        }
        Stream.concat(coverage(view).stream(), calls.gaps().stream()).forEach(it -> lines.add("    %% " + it));
        return lines;
    }

    /** A name cannot be the id of its node, because it may be a keyword such as {@code end}. */
    private static String node(String name, Map<String, String> ids) {
        ids.putIfAbsent(name, "n" + ids.size());
        String label = SPECIAL.matcher(name).replaceAll(it -> "#" + it.group().codePointAt(0) + ";");
        return ids.get(name) + "[\"" + label + "\"]";
    }
}
