package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.InstanceFault;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Missing;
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

    Diagnosis readOrWrite(Codec codec) {
        return new Diagnosis(
                codec.groups(
                        problems,
                        new Problem(ProblemKind.CALLS_FAIL, "", false, "", ""),
                        Diagnosis::problem),
                codec.optional(
                        callGraph,
                        new CallGraph(Instant.EPOCH, 0, 0, List.of(), Instant.EPOCH, List.of()),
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
                        new Edge("", "", 0, 0, 0, 0, 0, Instant.EPOCH, List.of()),
                        Diagnosis::edge));
    }

    private static Edge edge(Codec codec, Edge edge) {
        return new Edge(
                text(codec, edge.caller()),
                text(codec, edge.service()),
                codec.count(edge.members()),
                codec.count(edge.failingMembers()),
                codec.varint(edge.calls()),
                codec.varint(edge.failures()),
                codec.varint(edge.millis()),
                time(codec, edge.lastCall()),
                codec.groups(
                        edge.faults(),
                        new FaultyInstance("", InstanceFault.FAILING),
                        (group, it) ->
                                new FaultyInstance(
                                        text(group, it.instance()),
                                        group.constant(it.fault(), InstanceFault.FAILING))));
    }

    private static String text(Codec codec, String value) {
        return codec.text(value, ReadOnlyRequest.MAX_RESPONSE_BYTES);
    }

    private static Instant time(Codec codec, Instant value) {
        return Instant.ofEpochMilli(codec.int64(value.toEpochMilli()));
    }
}
