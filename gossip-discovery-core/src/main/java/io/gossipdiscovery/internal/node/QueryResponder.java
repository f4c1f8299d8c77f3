package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.Explanation;
import io.gossipdiscovery.internal.report.MemberDetails;
import io.gossipdiscovery.internal.report.NodeReport;
import io.gossipdiscovery.internal.report.NodeRoutes;
import io.gossipdiscovery.internal.report.Query;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.messaging.Answers;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Answers the {@linkplain Query queries} of read-only clients and other members. Omits secrets. */
final class QueryResponder {
    /**
     * The name of the built-in {@code Messaging.ask} request that every node answers with its
     * {@link #settings}.
     */
    static final String QUESTION = "gossip-discovery.settings";

    private QueryResponder() {}

    /**
     * Returns the encoded answer to an encoded query, or empty if this release cannot read the
     * query.
     *
     * @param traffic supplies the protocol's observations about the other members
     */
    static Optional<byte[]> answer(Node node, byte[] bytes, Supplier<List<MemberTraffic>> traffic) {
        Query<?> query = Query.decode(bytes).orElse(null);
        if (query instanceof Query.Traffic it) {
            return Optional.of(it.encodeAnswer(traffic.get()));
        } else if (query instanceof Query.Details it) {
            return Optional.of(it.encodeAnswer(details(node.history().explain(it.member()))));
        } else if (query instanceof Query.Ended it) {
            return Optional.of(it.encodeAnswer(node.history().endedInstances()));
        } else if (query instanceof Query.Report it) {
            return Optional.of(it.encodeAnswer(report(node)));
        } else if (query instanceof Query.Routes it) {
            return Optional.of(
                    it.encodeAnswer(
                            NodeRoutes.of(
                                    node.view().members(), node.view().catalog(), it.service())));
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

    private static NodeReport report(Node node) {
        NodeConfig config = node.config();
        SortedMap<String, Long> counters = new TreeMap<>(node.counters().snapshot());
        counters.values().removeIf(count -> count == 0);
        List<String> lines = new ArrayList<>();
        lines.add("operating system: " + System.getProperty("os.name"));
        lines.add("bind: " + config.bind());
        lines.add("seeds: " + config.seeds());
        lines.add("labels: " + config.labels());
        lines.add("local health: " + node.view().localHealth());
        lines.add("isolated: " + node.view().isIsolated());
        lines.add("unreached: " + node.warnings().isUnreached());
        lines.add("counters: " + counters);
        lines.add("dropped packets: " + node.history().activity().rejections());
        if (node.view().peers() == 0) {
            lines.add("no other node found: " + node.explainSeeds());
        }
        return new NodeReport(
                settings(node),
                node.warnings().unreachableInstances().stream().map(Instance::key).toList(),
                lines);
    }

    private static SortedMap<String, String> settings(Node node) {
        String version = Node.class.getPackage().getImplementationVersion();
        SortedMap<String, String> settings = new TreeMap<>(node.addedSettings());
        settings.put("version", version == null ? "unknown" : version);
        settings.put("java", Runtime.version().toString());
        settings.put("security.keys", node.encryption().keys().toString());
        node.config().sharedSettings().forEach((name, it) -> settings.put(name, it.toString()));
        return settings;
    }

    /** Answers {@link #QUESTION} with a report that has only the settings. */
    static byte[] settingsAnswer(Node node) {
        return new Query.Report()
                .encodeAnswer(new NodeReport(settings(node), List.of(), List.of()));
    }

    /** Finds the differences between the members' answers. A malformed one counts as missing. */
    static SettingsComparison compare(Answers answers) {
        SortedMap<String, NodeReport> reports = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        answers.missing().forEach(it -> missing.add(it.address().toString()));
        for (Map.Entry<NodeId, byte[]> answer : answers.answers().entrySet()) {
            String member = answer.getKey().address().toString();
            new Query.Report()
                    .decodeAnswer(answer.getValue())
                    .ifPresentOrElse(it -> reports.put(member, it), () -> missing.add(member));
        }
        return SettingsComparison.of(reports, missing);
    }
}
