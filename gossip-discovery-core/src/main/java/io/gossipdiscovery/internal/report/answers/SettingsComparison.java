package io.gossipdiscovery.internal.report.answers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Result of comparing the versions and settings of all members. Members are identified by address.
 *
 * @param members members that answered
 * @param missing live members that did not answer
 * @param common the most frequent value of each setting, by name
 * @param differences values that differ from the most frequent one, and the members that use them
 */
public record SettingsComparison(
        List<String> members, List<String> missing, SortedMap<String, String> common, List<Difference> differences) {

    /**
     * Finds the values that differ from the most common one.
     *
     * @param reports the reports of the members that answered, by address
     * @param missing live members that did not answer
     */
    public static SettingsComparison of(SortedMap<String, NodeReport> reports, List<String> missing) {
        SortedMap<String, SortedMap<String, List<String>>> settings = new TreeMap<>();
        for (Map.Entry<String, NodeReport> report : reports.entrySet()) {
            for (Map.Entry<String, String> setting :
                    report.getValue().settings().entrySet()) {
                settings.computeIfAbsent(setting.getKey(), name -> new TreeMap<>())
                        .computeIfAbsent(setting.getValue(), value -> new ArrayList<>())
                        .add(report.getKey());
            }
        }
        SortedMap<String, String> common = new TreeMap<>();
        List<Difference> differences = new ArrayList<>();
        settings.forEach((name, members) -> {
            String most = Collections.max(
                            members.entrySet(),
                            Comparator.comparing(it -> it.getValue().size()))
                    .getKey();
            common.put(name, most);
            members.remove(most);
            members.forEach((value, who) -> differences.add(new Difference(name, value, most, who)));
        });
        return new SettingsComparison(List.copyOf(reports.keySet()), missing, common, differences);
    }

    /**
     * A setting on which some members differ from the rest of the cluster.
     *
     * @param value the value that the differing members use
     * @param common the most widely used value
     * @param members the members that use {@code value}
     */
    public record Difference(String setting, String value, String common, List<String> members) {}
}
