package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.model.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * What a node reports about itself. It contains no secrets. Immutable.
 *
 * @param settings the versions and settings that should be equal on all members, by name
 * @param unreachable the node's instances to which a caller recently could not connect
 * @param notes the node's other settings, its health and its counters, as text for people
 */
public record NodeReport(SortedMap<String, String> settings, List<Instance.Key> unreachable, List<String> notes) {

    /** Returns the whole report as text, for a bug report. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        settings.forEach((name, value) -> lines.add(name + "=" + value));
        unreachable.forEach(it -> lines.add("unreachable for a caller: " + it));
        lines.addAll(notes);
        return lines;
    }
}
