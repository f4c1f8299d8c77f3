package io.gossipdiscovery.network;

import io.gossipdiscovery.network.Event.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All events of a cluster in the order in which they were read, and the latest status that each
 * node has of each member. Thread-safe.
 */
public final class EventLog {
    private final List<Event> events = new ArrayList<>();

    /** By node, then by member. */
    private final Event[][] statuses = new Event[Addresses.MAX_NODES + 1][Addresses.MAX_NODES + 1];

    private final long[] generations = new long[Addresses.MAX_NODES + 1];

    synchronized void add(Event event) {
        events.add(event);
        if (event.kind().isStatus()) {
            statuses[event.node()][event.member()] = event;
        } else if (event.kind() == Kind.STARTED) {
            generations[event.node()] = event.generation();
        } else if (event.kind() == Kind.STARTING) {
            Arrays.fill(statuses[event.node()], null);
        }
    }

    /** Returns the number of events so far. Later calls use it to look at newer events only. */
    public synchronized int mark() {
        return events.size();
    }

    public synchronized List<Event> since(int mark, Predicate<Event> wanted) {
        return events.subList(mark, events.size()).stream().filter(wanted).toList();
    }

    /** Returns the events that declare a member dead. */
    public List<Event> deathsSince(int mark) {
        return since(mark, event -> event.kind() == Kind.DEAD);
    }

    /**
     * Each node has a time at which it first noticed an event. Returns the latest of these times.
     *
     * @throws IllegalStateException if a node did not notice it
     */
    public long allNoticedAt(Collection<Integer> nodes, int mark, Predicate<Event> wanted) {
        Map<Integer, Long> first = firstNoticed(mark, wanted);
        if (!first.keySet().containsAll(nodes)) {
            throw new IllegalStateException("Only these nodes noticed it: " + first.keySet());
        }
        return nodes.stream().mapToLong(first::get).max().orElseThrow();
    }

    /** Returns the nodes that have noticed an event since a mark. */
    public Set<Integer> noticedBy(int mark, Predicate<Event> wanted) {
        return firstNoticed(mark, wanted).keySet();
    }

    private Map<Integer, Long> firstNoticed(int mark, Predicate<Event> wanted) {
        Map<Integer, Long> first = new TreeMap<>();
        for (Event event : since(mark, wanted)) {
            first.merge(event.node(), event.nanos(), Math::min);
        }
        return first;
    }

    /** Returns the time at which the last of the nodes stopped calling a member. */
    public long allAvoidedAt(Collection<Integer> nodes, int mark, int member) {
        Predicate<Event> avoids = e -> e.kind().isStatus() && e.kind() != Kind.ALIVE;
        return allNoticedAt(nodes, mark, avoids.and(e -> e.member() == member));
    }

    /** Returns the time at which the last of the nodes removed a member. */
    public long allRemovedAt(Collection<Integer> nodes, int mark, int member) {
        return allNoticedAt(nodes, mark, e -> e.kind().isRemoval() && e.member() == member);
    }

    /** Returns the time since which all nodes have known each other as alive. */
    public synchronized long allAliveAt(Collection<Integer> nodes) {
        return pairs(nodes, nodes)
                .mapToLong(pair -> statuses[pair[0]][pair[1]].nanos())
                .max()
                .orElseThrow();
    }

    /** Returns the latest generation of a node, or 0 if it never started. */
    public synchronized long generation(int node) {
        return generations[node];
    }

    /** Returns the latest value of a counter, or -1 if the node has not printed it. */
    public synchronized long counter(int node, Kind counter) {
        return events.stream()
                .filter(event -> event.kind() == counter && event.node() == node)
                .mapToLong(Event::value)
                .reduce(-1, (before, after) -> after);
    }

    /** Returns the status that a node has of a member, or null if it does not know the member. */
    synchronized @Nullable Kind status(int node, int member) {
        Event latest = statuses[node][member];
        return latest == null ? null : latest.kind();
    }

    /** Returns whether all nodes consider each other alive, in their present generations. */
    public synchronized boolean areAllAlive(Collection<Integer> nodes) {
        return pairs(nodes, nodes).allMatch(pair -> isAlive(pair[0], pair[1]));
    }

    /** Returns the members that a node does not consider alive. */
    synchronized List<Integer> notAlive(int node, Collection<Integer> members) {
        return members.stream().filter(m -> m != node && !isAlive(node, m)).toList();
    }

    /** Returns whether all nodes have removed that generation of a member. */
    public synchronized boolean isRemoved(Collection<Integer> nodes, int member, long generation) {
        return statuses(nodes, member)
                .noneMatch(e ->
                        e == null || e.generation() == generation && !e.kind().isRemoval());
    }

    /** Returns whether the nodes of two groups have removed each other. */
    public boolean areSeparated(Collection<Integer> one, Collection<Integer> other) {
        return other.stream().allMatch(member -> isRemoved(one, member, generation(member)))
                && one.stream().allMatch(member -> isRemoved(other, member, generation(member)));
    }

    /** Returns whether all nodes consider that generation of a member at least suspect. */
    synchronized boolean isAvoided(Collection<Integer> nodes, int member, long generation) {
        return statuses(nodes, member)
                .noneMatch(e -> e == null || e.generation() == generation && e.kind() == Kind.ALIVE);
    }

    private boolean isAlive(int node, int member) {
        Event status = statuses[node][member];
        return status != null && status.kind() == Kind.ALIVE && status.generation() == generations[member];
    }

    private Stream<@Nullable Event> statuses(Collection<Integer> nodes, int member) {
        return pairs(nodes, List.of(member)).map(pair -> statuses[pair[0]][pair[1]]);
    }

    private static Stream<int[]> pairs(Collection<Integer> nodes, Collection<Integer> members) {
        return nodes.stream()
                .flatMap(n -> members.stream().filter(m -> !m.equals(n)).map(m -> new int[] {n, m}));
    }
}
