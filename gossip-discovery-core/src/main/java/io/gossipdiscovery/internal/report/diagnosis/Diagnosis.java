package io.gossipdiscovery.internal.report.diagnosis;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.calls.CallGraph.Chart;
import io.gossipdiscovery.internal.report.calls.CallGraph.Edge;
import io.gossipdiscovery.internal.report.calls.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.calls.CallGraph.Gap;
import io.gossipdiscovery.internal.report.calls.CallGraph.Metrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.Missing;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServedMetrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.ServiceMetrics;
import io.gossipdiscovery.internal.report.calls.CallGraph.Source;
import io.gossipdiscovery.internal.report.calls.CallGraph.UncountedEdge;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong in a cluster, according to one node. Immutable.
 *
 * @param problems the most important first
 * @param callGraph who calls which service, or null if the node lacks the module for calls or could not ask the members
 */
public record Diagnosis(List<Problem> problems, @Nullable CallGraph callGraph) {

    private static final Chart ANY_CHART = new Chart(Instant.EPOCH, List.of(), List.of(), List.of(), List.of());
    private static final ServiceMetrics ANY_SERVICE =
            new ServiceMetrics("", Source.CALLERS, false, Metrics.NONE, Instant.EPOCH, ANY_CHART, List.of(), List.of());

    public Diagnosis readOrWrite(Codec codec) {
        return new Diagnosis(
                codec.groups(problems, new Problem(ProblemKind.CALLS_FAIL, "", false, "", ""), Diagnosis::problem),
                codec.optional(
                        callGraph,
                        new CallGraph(Instant.EPOCH, 0, 0, List.of(), Instant.EPOCH, List.of(), List.of(), List.of()),
                        it -> codec.group(group -> graph(group, it))));
    }

    private static Problem problem(Codec codec, Problem it) {
        return new Problem(
                codec.namedConstant(it.kind(), ProblemKind.CALLS_UNKNOWN),
                text(codec, it.subject()),
                codec.constant(it.severity(), Problem.Severity.WARNING),
                text(codec, it.summary()),
                text(codec, it.detail()),
                codec.optional(it.since(), Instant.EPOCH, since -> time(codec, since)),
                text(codec, it.before()),
                codec.list(it.services(), "", service -> text(codec, service)),
                codec.list(it.affected(), "", caller -> text(codec, caller)),
                text(codec, it.service()),
                codec.flag(it.ended()));
    }

    private static CallGraph graph(Codec codec, CallGraph graph) {
        return new CallGraph(
                time(codec, graph.time()),
                codec.count(graph.members()),
                codec.count(graph.asked()),
                codec.groups(
                        graph.missing(),
                        new Missing("", "", Gap.SILENT),
                        (group, it) -> new Missing(
                                text(group, it.member()),
                                text(group, it.application()),
                                group.constant(it.gap(), Gap.SILENT))),
                time(codec, graph.since()),
                codec.groups(
                        graph.edges(),
                        new Edge("", "", 0, false, Metrics.NONE, Instant.EPOCH, List.of()),
                        Diagnosis::edge),
                codec.groups(graph.services(), ANY_SERVICE, Diagnosis::service),
                codec.groups(
                        graph.uncounted(),
                        new UncountedEdge("", "", 0),
                        (group, it) -> new UncountedEdge(
                                text(group, it.caller()), text(group, it.service()), group.count(it.members()))));
    }

    private static Edge edge(Codec codec, Edge edge) {
        return new Edge(
                text(codec, edge.caller()),
                text(codec, edge.service()),
                codec.count(edge.members()),
                codec.flag(edge.failing()),
                edge.lastMinute().readOrWrite(codec),
                time(codec, edge.lastCall()),
                codec.groups(
                        edge.faults(),
                        new FaultyInstance("", InstanceFault.FAILING_OUTLIER),
                        (group, it) -> new FaultyInstance(
                                text(group, it.instance()),
                                group.constant(it.fault(), InstanceFault.FAILING_OUTLIER))));
    }

    private static ServiceMetrics service(Codec codec, ServiceMetrics it) {
        Chart chart = it.chart();
        return new ServiceMetrics(
                text(codec, it.service()),
                codec.constant(it.source(), Source.CALLERS),
                codec.flag(it.failing()),
                it.lastMinute().readOrWrite(codec),
                time(codec, it.completeSince()),
                new Chart(
                        time(codec, chart.start()),
                        codec.list(chart.calls(), 0L, codec::varint),
                        codec.list(chart.errors(), 0L, codec::varint),
                        codec.list(chart.clientErrors(), 0L, codec::varint),
                        codec.list(chart.p95Millis(), 0L, codec::varint)),
                served(codec, it.versions()),
                served(codec, it.instances()));
    }

    private static List<ServedMetrics> served(Codec codec, List<ServedMetrics> all) {
        return codec.groups(
                all,
                new ServedMetrics("", Metrics.NONE),
                (group, it) -> new ServedMetrics(
                        text(group, it.name()), it.lastMinute().readOrWrite(group)));
    }

    private static String text(Codec codec, String value) {
        return codec.text(value, Integer.MAX_VALUE);
    }

    private static Instant time(Codec codec, Instant value) {
        return Instant.ofEpochMilli(codec.int64(value.toEpochMilli()));
    }
}
