package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Formats and parses the text lines in which nodes report their settings and problems. */
public final class SettingsReportFormat {
    private SettingsReportFormat() {}

    /**
     * Returns the line that a node adds to its diagnostic report if another node could not connect
     * to the given instance.
     */
    public static String unreachable(Instance instance) {
        return "unreachable for a caller: " + instance.key();
    }

    /**
     * Compares the settings of several members to find values that differ from the most common one.
     *
     * @param answers lines such as {@code probe.interval=1s}, by member address. Other lines are
     *     ignored
     * @param missing live members that did not answer
     */
    public static SettingsComparison compare(
            Map<String, List<String>> answers, List<String> missing) {
        SortedMap<String, SortedMap<String, List<String>>> settings = new TreeMap<>();
        for (Map.Entry<String, List<String>> answer : answers.entrySet()) {
            for (String line : answer.getValue()) {
                String[] setting = line.split("=", 2);
                if (setting.length == 2 && !setting[0].contains(" ")) {
                    settings.computeIfAbsent(setting[0], name -> new TreeMap<>())
                            .computeIfAbsent(setting[1], value -> new ArrayList<>())
                            .add(answer.getKey());
                }
            }
        }
        SortedMap<String, String> common = new TreeMap<>();
        List<SettingsComparison.Difference> differences = new ArrayList<>();
        settings.forEach(
                (name, members) -> {
                    String most =
                            Collections.max(
                                            members.entrySet(),
                                            Comparator.comparing(it -> it.getValue().size()))
                                    .getKey();
                    common.put(name, most);
                    members.remove(most);
                    members.forEach(
                            (value, who) ->
                                    differences.add(
                                            new SettingsComparison.Difference(
                                                    name, value, most, who)));
                });
        return new SettingsComparison(List.copyOf(answers.keySet()), missing, common, differences);
    }
}
