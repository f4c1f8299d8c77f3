package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.InstanceFault;
import io.gossipdiscovery.internal.report.CallGraph.Chart;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.CallGraph.Figures;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Missing;
import io.gossipdiscovery.internal.report.CallGraph.ServiceCalls;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.model.ProblemKind;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong in a cluster, according to one node. Immutable.
 *
 * @param problems the most urgent first
 * @param callGraph who calls which service, or null if the node could not ask the members
 */
public record Diagnosis(List<Problem> problems, @Nullable CallGraph callGraph) {

    private static final Figures ANY_FIGURES = new Figures(0, 0, 0, 0, 0, 0);
    private static final Chart ANY_CHART =
            new Chart(Instant.EPOCH, List.of(), List.of(), List.of(), List.of());

    Diagnosis readOrWrite(Codec codec) {
        return new Diagnosis(
                codec.groups(
                        problems,
                        new Problem(ProblemKind.CALLS_FAIL, "", false, "", ""),
                        Diagnosis::problem),
                codec.optional(
                        callGraph,
                        new CallGraph(
                                Instant.EPOCH,
                                0,
                                0,
                                List.of(),
                                Instant.EPOCH,
                                List.of(),
                                List.of()),
                        it -> codec.group(group -> graph(group, it))));
    }

    private static Problem problem(Codec codec, Problem it) {
        // The kind is sent by name, so that a later release can add one at any position.
        String name = text(codec, it.kind().name());
        return new Problem(
                Stream.of(ProblemKind.values())
                        .filter(kind -> kind.name().equals(name))
                        .findAny()
                        .orElse(ProblemKind.CALLS_UNKNOWN),
                text(codec, it.subject()),
                codec.flag(it.affectsCalls()),
                text(codec, it.summary()),
                text(codec, it.detail()),
                codec.optional(it.since(), Instant.EPOCH, since -> time(codec, since)),
                text(codec, it.before()),
                codec.list(it.services(), "", service -> text(codec, service)),
                codec.list(it.affected(), "", caller -> text(codec, caller)));
    }

    private static CallGraph graph(Codec codec, CallGraph graph) {
        return new CallGraph(
                time(codec, graph.time()),
                codec.count(graph.members()),
                codec.count(graph.asked()),
                codec.groups(
                        graph.missing(),
                        new Missing("", "", Gap.SILENT),
                        (group, it) ->
                                new Missing(
                                        text(group, it.member()),
                                        text(group, it.application()),
                                        group.constant(it.gap(), Gap.SILENT))),
                time(codec, graph.since()),
                codec.groups(
                        graph.edges(),
                        new Edge("", "", 0, false, ANY_FIGURES, Instant.EPOCH, List.of()),
                        Diagnosis::edge),
                codec.groups(
                        graph.services(),
                        new ServiceCalls("", ANY_FIGURES, Instant.EPOCH, ANY_CHART),
                        Diagnosis::service));
    }

    private static Edge edge(Codec codec, Edge edge) {
        return new Edge(
                text(codec, edge.caller()),
                text(codec, edge.service()),
                codec.count(edge.members()),
                codec.flag(edge.failing()),
                figures(codec, edge.lastMinute()),
                time(codec, edge.lastCall()),
                codec.groups(
                        edge.faults(),
                        new FaultyInstance("", InstanceFault.FAILING_OUTLIER),
                        (group, it) ->
                                new FaultyInstance(
                                        text(group, it.instance()),
                                        group.constant(
                                                it.fault(), InstanceFault.FAILING_OUTLIER))));
    }

    private static ServiceCalls service(Codec codec, ServiceCalls it) {
        Chart chart = it.chart();
        return new ServiceCalls(
                text(codec, it.service()),
                figures(codec, it.lastMinute()),
                time(codec, it.completeSince()),
                new Chart(
                        time(codec, chart.start()),
                        codec.list(chart.calls(), 0L, codec::varint),
                        codec.list(chart.failures(), 0L, codec::varint),
                        codec.list(chart.declined(), 0L, codec::varint),
                        codec.list(chart.millis(), 0L, codec::varint)));
    }

    private static Figures figures(Codec codec, Figures it) {
        return new Figures(
                codec.varint(it.calls()),
                codec.count(it.seconds()),
                codec.varint(it.failures()),
                codec.varint(it.declined()),
                codec.varint(it.waiting()),
                codec.varint(it.millis()));
    }

    private static String text(Codec codec, String value) {
        return codec.text(value, ReadOnlyRequest.MAX_RESPONSE_BYTES);
    }

    private static Instant time(Codec codec, Instant value) {
        return Instant.ofEpochMilli(codec.int64(value.toEpochMilli()));
    }
}
