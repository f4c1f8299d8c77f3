package io.gossipdiscovery.calls.internal.diagnosis;

import static java.lang.String.CASE_INSENSITIVE_ORDER;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.diagnosis.Diagnoser;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Refines the {@linkplain Diagnoser#ORDER order} of a diagnosis, so that a service comes before its callers. Within a
 * cycle of calls, the order stays as it is.
 */
final class CalleeOrder {

    private final List<Problem> all;
    private final Set<Problem> ordered = new LinkedHashSet<>();

    /** For each listed service, the listed services that it calls, directly or through other listed ones. */
    private final Map<String, Set<String>> callees = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    private CalleeOrder(List<Problem> problems) {
        all = problems.stream().sorted(Diagnoser.ORDER).toList();
    }

    static List<Problem> sort(List<Problem> problems, @Nullable CallGraph graph) {
        CalleeOrder order = new CalleeOrder(problems);
        if (graph != null) {
            order.findCallees(graph);
        }
        order.all.forEach(order::addAfterItsCallees);
        return List.copyOf(order.ordered);
    }

    /** Computes the transitive closure with Warshall's algorithm. */
    private void findCallees(CallGraph graph) {
        Set<String> listed = Sentences.byName(all.stream().filter(Diagnoser::isOutage), Problem::service)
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
                    .filter(it -> Diagnoser.isOutage(it)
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
}
