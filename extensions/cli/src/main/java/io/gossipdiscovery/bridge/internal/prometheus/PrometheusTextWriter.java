package io.gossipdiscovery.bridge.internal.prometheus;

import java.util.Map;
import java.util.TreeMap;

/** Collects samples, and writes them in Prometheus' text format. */
final class PrometheusTextWriter {

    private final String cluster;
    private final Map<String, StringBuilder> byMetric = new TreeMap<>();

    PrometheusTextWriter(String cluster) {
        this.cluster = cluster;
    }

    /**
     * Adds the sample of a counter if the name ends in {@code _total}, and otherwise that of a
     * gauge.
     *
     * @param labels pairs of a name and a value
     */
    void add(String name, Number value, String... labels) {
        String metric = "gossip_" + name.replace('.', '_');
        String type = name.endsWith("_total") ? "counter" : "gauge";
        StringBuilder lines =
                byMetric.computeIfAbsent(metric, any -> new StringBuilder("# TYPE " + metric + " " + type + "\n"));
        lines.append(metric).append("{gossip_cluster=").append(quoted(cluster));
        for (int i = 0; i < labels.length; i += 2) {
            lines.append(',').append(labels[i]).append('=').append(quoted(labels[i + 1]));
        }
        lines.append("} ").append(value).append('\n');
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    String text() {
        return String.join("", byMetric.values());
    }
}
