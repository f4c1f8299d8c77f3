package io.gossipdiscovery.config;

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
public record ClusterSettings(
        List<String> members,
        List<String> missing,
        SortedMap<String, String> common,
        List<Difference> differences) {

    /**
     * A setting on which some members differ from the rest of the cluster.
     *
     * @param value the value that the differing members use
     * @param common the most widely used value
     * @param members the members that use {@code value}
     */
    public record Difference(String setting, String value, String common, List<String> members) {}

    /**
     * Compares the settings of several members to find values that differ from the most common one.
     *
     * @param answers lines such as {@code probe.interval=1s}, by member address. Other lines are
     *     ignored
     * @param missing live members that did not answer
     */
    public static ClusterSettings compare(Map<String, List<String>> answers, List<String> missing) {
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
        List<Difference> differences = new ArrayList<>();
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
                                    differences.add(new Difference(name, value, most, who)));
                });
        return new ClusterSettings(List.copyOf(answers.keySet()), missing, common, differences);
    }
}
