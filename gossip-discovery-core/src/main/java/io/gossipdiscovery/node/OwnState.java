package io.gossipdiscovery.node;

import io.gossipdiscovery.config.ClusterSettings;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.model.messaging.Answers;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Formats this node's version, settings, health and counters for diagnostics. Omits secrets. */
final class OwnState {
    /** Name of the built-in request that every node answers with its {@link #settings}. */
    static final String QUESTION = "gossip-discovery.settings";

    private OwnState() {}

    /** Returns the node's settings, health and counters as text lines for a bug report. */
    static List<String> lines(Node node) {
        GossipConfig config = node.config();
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
        lines.add("counters: " + counters);
        lines.add("dropped packets: " + node.history().activity().rejections());
        if (node.view().peers() == 0) {
            lines.add("no other node found: " + node.explainSeeds());
        }
        return lines;
    }

    /** Returns the settings that should match on all members, such as {@code probe.interval=1s}. */
    private static List<String> settings(Node node) {
        GossipConfig config = node.config();
        String version = Node.class.getPackage().getImplementationVersion();
        List<String> lines = new ArrayList<>();
        lines.add("version=" + (version == null ? "unknown" : version));
        lines.add("java=" + Runtime.version());
        node.facts().forEach((name, value) -> lines.add(name + "=" + value));
        lines.add("security.keys=" + node.encryption().keys());
        addAll(lines, config.security());
        addAll(lines, config.probe());
        addAll(lines, config.suspicion());
        addAll(lines, config.dissemination());
        addAll(lines, config.sync());
        return lines;
    }

    /** Adds one line per component of a config record, such as {@code probe.interval=1s}. */
    private static void addAll(List<String> lines, Record config) {
        String[] parts = config.toString().split("Config\\[|, |]");
        for (int i = 1; i < parts.length; i++) {
            String line = (parts[0] + "." + parts[i]).replace("=PT", "=");
            lines.add(line.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT));
        }
    }

    /** Encodes the node's settings as UTF-8 text, one {@code name=value} per line. */
    static byte[] answer(Node node) {
        return String.join("\n", settings(node)).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses the settings that each member sent and finds the differences. */
    static ClusterSettings compare(Answers answers) {
        SortedMap<String, List<String>> lines = new TreeMap<>();
        answers.answers()
                .forEach(
                        (member, payload) -> {
                            String text = new String(payload, StandardCharsets.UTF_8);
                            lines.put(member.address().toString(), text.lines().toList());
                        });
        return ClusterSettings.compare(
                lines, answers.missing().stream().map(it -> it.address().toString()).toList());
    }
}
