package io.gossipdiscovery.internal.report.diagnosis;

import static io.gossipdiscovery.internal.report.Sentences.byName;
import static io.gossipdiscovery.internal.report.Sentences.names;
import static io.gossipdiscovery.model.ProblemKind.INSTANCE_UNREACHABLE;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeProblem;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes one entry for each service or instance of which callers announce that it does not answer them. */
final class SilentServices {
    private record Report(NodeId node, String caller, NodeProblem problem) {}

    private SilentServices() {}

    /**
     * Returns the entries.
     *
     * @param answersHere tells whether a service answers the calls of this node's application
     */
    static Stream<Problem> of(
            List<Member> members, NodeId self, boolean doAllPeersRefuse, Predicate<String> answersHere) {
        Stream<Report> reports = members.stream()
                .filter(it -> it.status().isLive())
                .flatMap(member -> member.problems().stream()
                        .filter(it -> !it.service().isEmpty())
                        .map(it -> new Report(
                                member.id(),
                                member.firstInstance().map(Instance::service).orElse(member.name()),
                                it)));
        return byName(reports, it -> it.problem.service() + " " + it.problem.instance()).values().stream()
                .map(it -> entry(it, self, doAllPeersRefuse, answersHere));
    }

    private static Problem entry(
            List<Report> all, NodeId self, boolean doAllPeersRefuse, Predicate<String> answersHere) {
        NodeProblem first = all.get(0).problem;
        List<String> callers = List.copyOf(byName(all.stream(), Report::caller).keySet());
        boolean isDown = first.instance().isEmpty();
        boolean isOfCaller =
                isDown && all.stream().noneMatch(it -> it.node.equals(self)) && answersHere.test(first.service());
        String others = all.size() == 1
                ? ""
                : "%d instances of %s report this. ".formatted(all.size(), names(callers.stream()));
        String advice = isOfCaller
                ? "This node gets answers from %s, so look at the caller's network, trust store and requests."
                        .formatted(first.service())
                : doAllPeersRefuse
                        ? "All other members refuse connections. " + CatalogWording.WHY_REFUSED
                        : CatalogProblems.UNRESPONSIVE_ADVICE;
        String subject = isOfCaller ? callers.get(0) : isDown ? first.service() : first.instance();
        return new Problem(INSTANCE_UNREACHABLE, subject, isDown, first.detail(), others + advice)
                .about(isOfCaller ? subject : first.service(), null)
                .about(List.of(first.service()), null)
                .withAffected(callers);
    }
}
