package io.gossipdiscovery.internal.calls.diagnosis;

import static java.lang.String.CASE_INSENSITIVE_ORDER;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.metrics.CallGraph;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.model.ProblemKind;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The order of a diagnosis: current entries before ended ones, a service before its callers, and otherwise, also within
 * a cycle, by severity and name. It depends on no rate, so it is steady while the problems last.
 */
final class ProblemOrder {

    /**
     * A failed join comes first, because it explains why services are missing. The notes about instances and nodes
     * follow the entries about failing calls.
     */
    private static final Comparator<Problem> BY_SEVERITY_AND_NAME = Comparator.comparing(Problem::ended)
            .thenComparing(it -> it.kind() != ProblemKind.NOT_JOINED)
            .thenComparing(it -> !it.affectsCalls())
            .thenComparingInt(it -> concernsCalls(it) ? -1 : it.kind().ordinal())
            .thenComparing(Problem::service, CASE_INSENSITIVE_ORDER);

    private final List<Problem> all;
    private final Set<Problem> ordered = new LinkedHashSet<>();

    /** For each listed service, the listed services that it calls, directly or through other listed ones. */
    private final Map<String, Set<String>> callees = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    private ProblemOrder(List<Problem> problems) {
        all = problems.stream().sorted(BY_SEVERITY_AND_NAME).toList();
    }

    static List<Problem> sort(List<Problem> problems, @Nullable CallGraph graph) {
        ProblemOrder order = new ProblemOrder(problems);
        if (graph != null) {
            order.findCallees(graph);
        }
        order.all.forEach(order::addAfterItsCallees);
        return List.copyOf(order.ordered);
    }

    /** Computes the transitive closure with Warshall's algorithm. */
    private void findCallees(CallGraph graph) {
        Set<String> listed = Sentences.byName(all.stream().filter(ProblemOrder::concernsCalls), Problem::service)
                .keySet();
        BiConsumer<String, String> add = (caller, service) -> {
            if (listed.contains(caller) && listed.contains(service)) {
                callees.computeIfAbsent(caller, any -> new TreeSet<>(CASE_INSENSITIVE_ORDER))
                        .add(service);
            }
        };
        graph.edges().forEach(it -> add.accept(it.caller(), it.service()));
        graph.uncounted().forEach(it -> add.accept(it.caller(), it.service()));
        callees.forEach((via, beyond) -> callees.values().stream()
                .filter(it -> it != beyond && it.contains(via))
                .forEach(it -> it.addAll(beyond)));
    }

    private void addAfterItsCallees(Problem caller) {
        if (!ordered.contains(caller)) {
            all.stream()
                    .filter(it -> concernsCalls(it)
                            && it.ended() == caller.ended()
                            && calls(caller, it)
                            && !calls(it, caller))
                    .forEach(this::addAfterItsCallees);
            ordered.add(caller);
        }
    }

    private boolean calls(Problem caller, Problem callee) {
        return callees.getOrDefault(caller.service(), Set.of()).contains(callee.service());
    }

    /** A note, such as one about a crash that other instances have absorbed, does not go before the outage of a caller. */
    private static boolean concernsCalls(Problem it) {
        return it.affectsCalls() || it.kind().isAboutCalls();
    }
}
