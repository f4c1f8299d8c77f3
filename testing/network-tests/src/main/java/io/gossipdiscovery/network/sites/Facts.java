package io.gossipdiscovery.network.sites;

import io.gossipdiscovery.network.RealCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** All facts that the nodes of all sites have reported. Thread-safe. */
public final class Facts {
    private final List<Fact> all = new ArrayList<>();
    private final Map<Key, Fact> latest = new HashMap<>();

    private record Key(String site, int node, String topic) {}

    synchronized void add(Fact fact) {
        all.add(fact);
        latest.put(new Key(fact.site(), fact.node(), fact.topic()), fact);
    }

    /** Returns the facts that have become true since a time. */
    public synchronized List<Fact> since(long nanos) {
        return all.stream().filter(fact -> fact.nanos() - nanos >= 0).toList();
    }

    /** Returns the values that a topic has got in a site since a time. */
    public List<String> values(String site, String topic, long sinceNanos) {
        return since(sinceNanos).stream()
                .filter(fact -> fact.site().equals(site) && fact.topic().equals(topic))
                .map(Fact::value)
                .toList();
    }

    /** Waits until the value of a topic fits on all these nodes. Returns since when it does. */
    long await(String site, List<Integer> nodes, String topic, Predicate<String> fits) {
        long[] nanos = new long[1];
        RealCluster.await(
                "all nodes of " + site + " have the expected '" + topic + "'",
                () -> {
                    List<Fact> now =
                            nodes.stream().map(it -> latest(site, it, topic)).toList();
                    nanos[0] = now.stream().mapToLong(Fact::nanos).max().orElseThrow();
                    return now.stream().map(Fact::value).allMatch(fits);
                },
                () -> describe(site));
        return nanos[0];
    }

    private synchronized Fact latest(String site, int node, String topic) {
        return latest.getOrDefault(new Key(site, node, topic), new Fact(Long.MIN_VALUE, site, node, topic, ""));
    }

    private synchronized List<String> describe(String site) {
        return latest.values().stream()
                .filter(fact -> fact.site().equals(site))
                .map(fact -> "\n" + fact.topic() + " on node " + fact.node() + ": " + fact.value())
                .sorted()
                .toList();
    }
}
