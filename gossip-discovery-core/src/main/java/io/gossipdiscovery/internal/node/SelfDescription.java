package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.internal.report.history.SettingsReportFormat;
import io.gossipdiscovery.messaging.Answers;
import io.gossipdiscovery.model.Address;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Formats this node's version, settings, health and counters for diagnostics. Omits secrets. */
final class SelfDescription {
    /**
     * The name of the built-in {@code Messaging.ask} request that every node answers with its
     * {@link #settings}.
     */
    static final String QUESTION = "gossip-discovery.settings";

    private SelfDescription() {}

    /**
     * Returns the recorded history of a member as text lines. If the member is this node, its
     * settings, health and counters are appended.
     */
    static List<String> historyOf(Node node, Address member) {
        List<String> lines = new ArrayList<>();
        node.history().explain(member).steps().forEach(it -> lines.add(it.at() + " " + it.text()));
        if (member.equals(node.view().self().address())) {
            lines.addAll(lines(node));
        }
        return lines;
    }

    /** Returns the node's settings, health and counters as text lines for a bug report. */
    private static List<String> lines(Node node) {
        NodeConfig config = node.config();
        SortedMap<String, Long> counters = new TreeMap<>(node.counters().snapshot());
        counters.values().removeIf(count -> count == 0);
        List<String> lines = new ArrayList<>(settings(node));
        lines.add("operating system: " + System.getProperty("os.name"));
        lines.add("bind: " + config.bind());
        lines.add("seeds: " + config.seeds());
        lines.add("labels: " + config.labels());
        lines.add("local health: " + node.view().localHealth());
        lines.add("isolated: " + node.view().isIsolated());
        lines.add("unreached: " + node.isUnreached());
        node.unreachableInstances().forEach(it -> lines.add(SettingsReportFormat.unreachable(it)));
        lines.add("counters: " + counters);
        lines.add("dropped packets: " + node.history().activity().rejections());
        if (node.view().peers() == 0) {
            lines.add("no other node found: " + node.explainSeeds());
        }
        return lines;
    }

    /** Returns the settings that should match on all members, such as {@code probe.interval=1s}. */
    private static List<String> settings(Node node) {
        NodeConfig config = node.config();
        String version = Node.class.getPackage().getImplementationVersion();
        List<String> lines = new ArrayList<>();
        lines.add("version=" + (version == null ? "unknown" : version));
        lines.add("java=" + Runtime.version());
        node.addedSettings().forEach((name, value) -> lines.add(name + "=" + value));
        lines.add("security.keys=" + node.encryption().keys());
        config.sharedSettings().forEach((name, value) -> lines.add(name + "=" + value));
        return lines;
    }

    /** Encodes the node's settings as UTF-8 text, one {@code name=value} per line. */
    static byte[] answer(Node node) {
        return String.join("\n", settings(node)).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses the settings that each member sent and finds the differences. */
    static SettingsComparison compare(Answers answers) {
        SortedMap<String, List<String>> lines = new TreeMap<>();
        answers.answers()
                .forEach(
                        (member, payload) -> {
                            String text = new String(payload, StandardCharsets.UTF_8);
                            lines.put(member.address().toString(), text.lines().toList());
                        });
        return SettingsReportFormat.compare(
                lines, answers.missing().stream().map(it -> it.address().toString()).toList());
    }
}
