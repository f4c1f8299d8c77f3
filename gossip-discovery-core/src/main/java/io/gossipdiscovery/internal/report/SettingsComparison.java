package io.gossipdiscovery.internal.report;

import java.util.List;
import java.util.SortedMap;

/**
 * Result of comparing the versions and settings of all members. Members are identified by address.
 *
 * @param members members that answered
 * @param missing live members that did not answer
 * @param common the most frequent value of each setting, by name
 * @param differences values that differ from the most frequent one, and the members that use them
 */
public record SettingsComparison(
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
}
