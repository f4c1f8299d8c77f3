package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.balancer.CallCounts;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.metrics.CallReport;
import io.gossipdiscovery.internal.report.metrics.MemberSample;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ServiceLane;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that services in a lane have been called since some time, and that no call has failed. */
record LaneCheck(String lane, List<String> services, Instant since) {

    /**
     * An older start is refused. Callers forget a call a minute later, which leaves time to ask.
     */
    static final Duration MAX_AGE = Duration.ofSeconds(CallSeries.SECONDS - CallSeries.MINUTE);

    /**
     * How far the counts may reach back before the start, so that they miss no error. Rounding, a
     * caller's counting by the second, and the delay of the request each need one second.
     */
    private static final int MARGIN_SECONDS = 3;

    private static final String COUNTS =
            "%s: %s of %s calls failed. Redirects: %s. Client errors (4xx): %s. Over 1 s: %s. Still waiting: %s.";
    private static final String NOT_CALLED =
            "No caller has reported a call to %s, so the tests may have reached the shared code. A caller can lose the lane header on another thread. Run the direct caller in the lane too, because an instance in a lane adds the header to all its calls. If that caller is the edge service, test through its link, and do not name it in this check.";
    private static final String TOO_YOUNG =
            "No instance of %s has been running since the given time, so its calls are unknown. Has it crashed or restarted, or is a name misspelled?";

    Answer run(ClusterClient cluster, ClusterView view) throws InterruptedException {
        List<Address> callers = view.members().stream()
                .filter(it -> MemberSample.mayRun(it, view.catalog()))
                .filter(it -> it.lane().map(lane::equals).orElse(true))
                .map(it -> it.id().address())
                .toList();
        Map<Address, Reply> replies = cluster.ask(callers, this::ask);
        List<String> lines = new ArrayList<>();
        boolean hasPassed = true;
        for (String service : services) {
            String name = new ServiceLane(service, lane).toString();
            CallCounts sum =
                    replies.values().stream().map(it -> it.callsTo(name)).reduce(CallCounts.NONE, CallCounts::plus);
            boolean hasRun = view.catalog().inLane(service, lane).stream().anyMatch(this::hasRun);
            lines.add(hasRun ? describe(name, sum) : TOO_YOUNG.formatted(name));
            // A time limiter hides a call that hangs, without ending it.
            hasPassed &= hasRun && sum.calls() > 0 && sum.errors() + sum.waiting() == 0;
        }
        replies.values().removeIf(it -> it.report.isTruncated());
        List<String> unknown = callers.stream()
                .filter(it -> !replies.containsKey(it))
                .map(Address::toString)
                .toList();
        if (!unknown.isEmpty()) {
            lines.add("Calls may be missing: no complete answer from " + Answer.names(unknown) + ".");
        }
        return new Answer(hasPassed, unknown.isEmpty(), lines, lines);
    }

    /**
     * Returns whether a preview has run since the given time, because callers count nothing for a
     * lane without instances. The margin allows for rounding and for different clocks.
     */
    private boolean hasRun(CatalogEntry preview) {
        return preview.node().started().isBefore(since.plusSeconds(MARGIN_SECONDS));
    }

    /**
     * Redirects, client errors and slow calls pass, but are shown because a fallback method may
     * have hidden them.
     */
    private static String describe(String name, CallCounts sum) {
        return sum.calls() + sum.waiting() == 0
                ? NOT_CALLED.formatted(name)
                : COUNTS.formatted(
                        name,
                        sum.errors(),
                        sum.calls(),
                        sum.redirects(),
                        sum.clientErrors(),
                        Math.round(sum.slowerThan(
                                CallCounts.binOf(Duration.ofSeconds(1).toNanos()))),
                        sum.waiting());
    }

    /** Each node gets its own age, because its request may have waited for those of others. */
    private Reply ask(NodeClient reader, Address node) throws IOException {
        Duration elapsed = Duration.between(since, Instant.now());
        int age = (int) elapsed.toSeconds() + MARGIN_SECONDS;
        return new Reply(reader.request(node, new ReadOnlyRequest.Calls(age)), age, elapsed);
    }

    private record Reply(CallReport report, int maxAge, Duration elapsed) {
        /** Without errors, calls count only if the last one was certainly after the start. */
        CallCounts callsTo(String name) {
            for (CallReport.Callee it : report.services()) {
                CallCounts counts = it.series().between(0, maxAge);
                if (it.service().equalsIgnoreCase(name)
                        && (counts.errors() > 0 || it.idleMillis() < elapsed.toMillis())) {
                    return counts;
                }
            }
            return CallCounts.NONE;
        }
    }
}
