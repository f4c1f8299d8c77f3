package io.gossipdiscovery.internal.report;

import static java.lang.String.CASE_INSENSITIVE_ORDER;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.report.CallGraph.Edge;
import io.gossipdiscovery.internal.report.CallGraph.FaultyInstance;
import io.gossipdiscovery.internal.report.CallGraph.Gap;
import io.gossipdiscovery.internal.report.CallGraph.Missing;
import io.gossipdiscovery.internal.report.CallGraph.Outage;
import io.gossipdiscovery.internal.report.CallReport.Callee;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the members to ask for their {@link CallReport}, and merges the responses into a {@link
 * CallGraph}. A node and the command line do the asking. Not thread-safe.
 */
public final class CallSurvey {

    /** How many members are asked, unless there are more applications. Each gets at least one. */
    public static final int SAMPLE_SIZE = 64;

    /** The size of the sample even if there are more applications, some of which it then lacks. */
    static final int MAX_SAMPLE_SIZE = 256;

    /** The maximum number of names in a sentence. It gives the number of the others. */
    private static final int MAX_NAMES = 4;

    private final int members;
    private final List<Member> sample;
    private final List<Missing> missing = new ArrayList<>();

    /** The calls by application, service and calling node. */
    private final Map<String, Map<String, Map<NodeId, Callee>>> calls =
            new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /** The services that each application offers. */
    private final Map<String, Set<String>> offered = new TreeMap<>(CASE_INSENSITIVE_ORDER);

    /** The earliest start of a responding member, by application. */
    private final Map<String, Instant> starts = new HashMap<>();

    /**
     * Chooses the sample, in which the applications take turns. Old members come first, because
     * they remember the most calls, and because the sample then stays the same between surveys.
     *
     * @param all the members of a node, which is the first of them
     */
    public CallSurvey(List<Member> all, Catalog catalog, int sampleSize) {
        List<Member> running =
                all.stream()
                        .filter(it -> mayRun(it, catalog))
                        .sorted(
                                Comparator.comparing((Member it) -> it != all.get(0))
                                        .thenComparing(it -> !isReplying(it))
                                        .thenComparing(it -> it.instances().isEmpty())
                                        .thenComparingLong(it -> it.id().generation()))
                        .toList();
        Map<String, Integer> counts = new TreeMap<>(CASE_INSENSITIVE_ORDER);
        Map<NodeId, Integer> turns = new HashMap<>();
        running.forEach(it -> turns.put(it.id(), counts.merge(applicationOf(it), 1, Integer::sum)));
        members = running.size();
        sample =
                running.stream()
                        .sorted(Comparator.comparing(it -> turns.get(it.id())))
                        .limit(Math.max(sampleSize, Math.min(counts.size(), MAX_SAMPLE_SIZE)))
                        .toList();
        sample.stream().filter(it -> !isReplying(it)).forEach(it -> add(it, Gap.SILENT));
    }

    /**
     * A member that was declared dead may still run and call while the catalog has its instance.
     */
    private static boolean mayRun(Member member, Catalog catalog) {
        return member.status().isLive()
                || member.status() == MemberStatus.DEAD
                        && serviceOf(member).stream()
                                .flatMap(it -> catalog.all(it).stream())
                                .anyMatch(it -> it.node().equals(member.id()));
    }

    private static boolean isReplying(Member member) {
        return member.status().isLive() && !member.isUnresponsive();
    }

    private static Optional<String> serviceOf(Member member) {
        return member.firstInstance()
                .map(Instance::service)
                .or(
                        () ->
                                member.laneInstances().stream()
                                        .findFirst()
                                        .map(it -> member.withLane(it.service())));
    }

    /** Until a member without a service has responded, it counts as an application of its own. */
    private static String applicationOf(Member member) {
        return serviceOf(member).orElse(member.name());
    }

    /** Returns the members to ask. The outcome for each must be passed to an {@code add} method. */
    public List<Member> toAsk() {
        return sample.stream().filter(CallSurvey::isReplying).toList();
    }

    public void add(Member member, Gap gap) {
        missing.add(new Missing(member.name(), applicationOf(member), gap));
    }

    public void add(Member member, CallReport report) {
        String application =
                serviceOf(member)
                        .orElse(
                                report.application().isEmpty()
                                        ? member.name()
                                        : report.application());
        if (report.isTruncated()) {
            missing.add(new Missing(member.name(), application, Gap.TRUNCATED));
        }
        member.instances()
                .forEach(
                        it ->
                                offered.computeIfAbsent(application, any -> new TreeSet<>())
                                        .add(it.service()));
        starts.merge(application, member.id().started(), (a, b) -> a.isBefore(b) ? a : b);
        for (Callee reported : report.services()) {
            // The changed code of a lane may be the reason why its calls fail, also by gRPC.
            Callee it =
                    member.lane().isPresent()
                            ? new Callee(reported.service(), reported.calls(), false, List.of())
                            : reported;
            calls.computeIfAbsent(application, any -> new TreeMap<>(CASE_INSENSITIVE_ORDER))
                    .computeIfAbsent(it.service(), any -> new LinkedHashMap<>())
                    .putIfAbsent(member.id(), it);
        }
    }

    public CallGraph toGraph(Instant now) {
        List<Edge> edges = new ArrayList<>();
        calls.forEach(
                (caller, all) ->
                        all.values().forEach(it -> edges.add(edge(caller, it.values(), now))));
        Instant since = starts.values().stream().max(Comparator.naturalOrder()).orElse(now);
        return new CallGraph(
                now, members, sample.size(), List.copyOf(missing), since, edges, outages(edges));
    }

    private static Edge edge(String caller, Collection<Callee> ofMembers, Instant now) {
        Callee sum = ofMembers.stream().reduce(Callee::plus).orElseThrow();
        return new Edge(
                caller,
                sum.service(),
                ofMembers.size(),
                (int) ofMembers.stream().filter(Callee::isFailing).count(),
                sum.calls().calls(),
                sum.calls().failures(),
                sum.calls().averageMillis(),
                now.minusMillis(sum.calls().idleMillis()),
                sum.faults().stream()
                        .map(
                                it ->
                                        new FaultyInstance(
                                                it.host(), it.port(), it.kind(), it.kind().text()))
                        .toList());
    }

    /**
     * Sorts the failing services by the number of applications that they affect. A service affects
     * its failing callers and all that those affect, so the end of a chain comes before its links.
     * Ties are broken in the same way by all calls, because a link of a chain may not have failed
     * yet, or may have recovered first.
     */
    private List<Outage> outages(List<Edge> edges) {
        Map<String, List<Edge>> failing =
                byService(edges.stream().filter(it -> it.failingMembers() > 0));
        Map<String, List<Edge>> all = byService(edges.stream());
        Map<String, Long> callers = new HashMap<>();
        failing.keySet().forEach(it -> callers.put(it, affected(outage(it, all))));
        return failing.keySet().stream()
                .map(service -> outage(service, failing))
                .sorted(
                        Comparator.comparingLong(CallSurvey::affected)
                                .thenComparing(it -> callers.get(it.service()))
                                .reversed())
                .toList();
    }

    private static Map<String, List<Edge>> byService(Stream<Edge> edges) {
        return edges.collect(
                Collectors.groupingBy(
                        Edge::service,
                        () -> new TreeMap<>(CASE_INSENSITIVE_ORDER),
                        Collectors.toList()));
    }

    private static long affected(Outage outage) {
        return outage.indirectCallers().size()
                + outage.callers().stream()
                        .filter(it -> !it.equalsIgnoreCase(outage.service()))
                        .count();
    }

    private Outage outage(String service, Map<String, List<Edge>> failing) {
        List<Edge> direct = failing.getOrDefault(service, List.of());
        List<String> callers = direct.stream().map(Edge::caller).toList();
        Set<String> seen = new TreeSet<>(CASE_INSENSITIVE_ORDER);
        seen.add(service);
        seen.addAll(callers);
        List<String> indirect = new ArrayList<>();
        for (Queue<String> next = new ArrayDeque<>(callers); !next.isEmpty(); ) {
            for (String called : offered.getOrDefault(next.remove(), Set.of())) {
                for (Edge it : failing.getOrDefault(called, List.of())) {
                    if (seen.add(it.caller())) {
                        indirect.add(it.caller());
                        next.add(it.caller());
                    }
                }
            }
        }
        String further = indirect.isEmpty() ? "" : ", and further up " + names(indirect);
        String detail =
                "This affects "
                        + names(direct.stream().map(CallSurvey::failingPart).toList())
                        + further
                        + ".";
        return new Outage(service, callers, indirect, detail);
    }

    private static String failingPart(Edge edge) {
        return edge.failingMembers() == edge.members()
                ? edge.caller()
                : "%s (%s of %s)".formatted(edge.caller(), edge.failingMembers(), edge.members());
    }

    private static String names(List<String> all) {
        List<String> parts = new ArrayList<>(all);
        if (all.size() > MAX_NAMES) {
            parts.subList(MAX_NAMES - 1, all.size()).clear();
            parts.add(all.size() - parts.size() + " others");
        }
        String last = parts.remove(parts.size() - 1);
        return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
    }
}
