package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "diff", description = "Compares what two nodes know. The answer is yes if it is the same.")
final class DiffCommand extends ClusterCommand {
    static final String UNKNOWN = "unknown";
    private static final Set<String> NOT_LIVE = Set.of(UNKNOWN, "dead", "left");

    @Parameters(index = "0", paramLabel = "A", description = "Address such as 10.0.0.7:7946")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Address first;

    @Parameters(index = "1", paramLabel = "B", description = "Address of the other node")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Address second;

    /** A member or instance whose status differs between two snapshots of the cluster. */
    record Difference(String what, String first, String second) {}

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException {
        return compare(cluster.view(first), cluster.view(second));
    }

    static Answer compare(ClusterView a, ClusterView b) {
        Table table = new Table("what", a.node().toString(), b.node().toString());
        List<Difference> differences = differences(a.facts(), b.facts());
        differences.forEach(it -> table.add(it.what, it.first, it.second));
        return new Answer(
                differences.isEmpty(),
                table.data(),
                differences.isEmpty() ? List.of(a.node() + " and " + b.node() + " know the same.") : table.text());
    }

    /**
     * Compares two results of {@link ClusterView#facts}. The statuses "unknown", "dead" and "left"
     * count as equal.
     */
    static List<Difference> differences(SortedMap<String, String> a, SortedMap<String, String> b) {
        Set<String> all = new TreeSet<>(a.keySet());
        all.addAll(b.keySet());
        List<Difference> differences = new ArrayList<>();
        for (String what : all) {
            String first = a.getOrDefault(what, UNKNOWN);
            String second = b.getOrDefault(what, UNKNOWN);
            if (!first.equals(second) && !(NOT_LIVE.contains(first) && NOT_LIVE.contains(second))) {
                differences.add(new Difference(what, first, second));
            }
        }
        return differences;
    }
}
