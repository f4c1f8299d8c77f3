package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.NodeReport;
import io.gossipdiscovery.internal.report.Query;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.messaging.Answers;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects this node's version, settings, health and counters for diagnostics. Omits secrets. */
final class SelfDescription {
    /**
     * The name of the built-in {@code Messaging.ask} request that every node answers with its
     * {@link #settings}.
     */
    static final String QUESTION = "gossip-discovery.settings";

    private SelfDescription() {}

    static NodeReport report(Node node) {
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
        lines.add("unreached: " + node.isUnreached());
        lines.add("counters: " + counters);
        lines.add("dropped packets: " + node.history().activity().rejections());
        if (node.view().peers() == 0) {
            lines.add("no other node found: " + node.explainSeeds());
        }
        return new NodeReport(
                settings(node),
                node.unreachableInstances().stream().map(Instance::key).toList(),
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
    static byte[] answer(Node node) {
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
