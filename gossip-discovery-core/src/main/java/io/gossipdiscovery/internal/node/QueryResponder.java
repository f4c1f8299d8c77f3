package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.report.Explanation;
import io.gossipdiscovery.internal.report.MemberDetails;
import io.gossipdiscovery.internal.report.NodeReport;
import io.gossipdiscovery.internal.report.NodeRoutes;
import io.gossipdiscovery.internal.report.Query;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the {@linkplain Query queries} of read-only clients from what a node knows. */
public final class QueryResponder {
    private final History history;
    private final Supplier<NodeReport> report;
    private final Function<Optional<String>, NodeRoutes> routes;

    public QueryResponder(
            History history,
            Supplier<NodeReport> report,
            Function<Optional<String>, NodeRoutes> routes) {
        this.history = history;
        this.report = report;
        this.routes = routes;
    }

    /**
     * Returns the encoded answer to an encoded query, or empty if this release cannot read the
     * query.
     *
     * @param traffic supplies the protocol's observations about the other members
     */
    public Optional<byte[]> answer(byte[] bytes, Supplier<List<MemberTraffic>> traffic) {
        Query<?> query = Query.decode(bytes).orElse(null);
        if (query instanceof Query.Traffic it) {
            return Optional.of(it.encodeAnswer(traffic.get()));
        } else if (query instanceof Query.Details it) {
            return Optional.of(it.encodeAnswer(details(history.explain(it.member()))));
        } else if (query instanceof Query.Ended it) {
            return Optional.of(it.encodeAnswer(history.endedInstances()));
        } else if (query instanceof Query.Report it) {
            return Optional.of(it.encodeAnswer(report.get()));
        } else if (query instanceof Query.Routes it) {
            return Optional.of(it.encodeAnswer(routes.apply(it.service())));
        }
        return Optional.empty();
    }

    private static Optional<MemberDetails> details(Explanation explanation) {
        List<MemberDetails.Step> steps = new ArrayList<>();
        for (Explanation.Step step : explanation.steps()) {
            boolean isRestart = step.kind() == Explanation.Kind.RESTARTED;
            steps.add(new MemberDetails.Step(step.at(), isRestart, step.text()));
        }
        return explanation.member().map(it -> new MemberDetails(it.id(), it.status(), steps));
    }
}
