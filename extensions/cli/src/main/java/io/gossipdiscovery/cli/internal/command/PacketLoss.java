package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records for pairs of nodes whether packets from the first reach the second. A firewall can block
 * thousands of pairs, so the summary groups nodes by subnet where it can.
 */
final class PacketLoss {
    /** Maximum number of senders in a summary. Further ones are only counted. */
    private static final int MAX_LINES = 10;

    /** A sender and a receiver: nodes, or groups of nodes such as {@code 10.0.3.*}. */
    record Pair(String from, String to) {}

    /**
     * One list for each sender and receiver between which packets were lost. The first element of
     * each list is the exact pair of nodes. The other elements describe the same pair with
     * wildcards, such as {@code 10.0.3.*} to {@code 10.0.4.*}.
     */
    private final List<List<Pair>> lost = new ArrayList<>();

    private final Map<Pair, Integer> losses = new HashMap<>();
    private final Map<Pair, Long> firstLoss = new HashMap<>();
    private final Map<Pair, Long> lastArrival = new HashMap<>();
    private int size;

    /**
     * Records whether packets from one node reach another.
     *
     * @param nanos when the lost packet was sent, or when the last one arrived
     */
    void add(Address from, Address to, boolean isLost, long nanos) {
        size++;
        List<Pair> groups = new ArrayList<>();
        for (String sender : groups(from)) {
            groups(to).forEach(receiver -> groups.add(new Pair(sender, receiver)));
        }
        if (isLost) {
            lost.add(groups);
            groups.forEach(group -> losses.merge(group, 1, Integer::sum));
            groups.forEach(group -> firstLoss.merge(group, nanos, Math::min));
        } else {
            groups.forEach(group -> lastArrival.merge(group, nanos, Math::max));
        }
    }

    int size() {
        return size;
    }

    List<Pair> lost() {
        return lost.stream().map(groups -> groups.get(0)).toList();
    }

    /** Returns lines such as "from 10.0.3.* to 10.0.1.5:7946". The worst problem is first. */
    List<String> summary() {
        Map<String, Set<String>> receivers = new LinkedHashMap<>();
        lost.stream()
                .map(this::largestBlocked)
                .distinct()
                .sorted(Comparator.comparing(losses::get, Comparator.reverseOrder()))
                .forEach(it -> receivers
                        .computeIfAbsent(it.from, from -> new TreeSet<>())
                        .add(it.to));
        List<String> lines = new ArrayList<>();
        receivers.entrySet().stream()
                .limit(MAX_LINES)
                .forEach(it -> lines.add("from " + it.getKey() + " to " + Answer.names(it.getValue())));
        if (receivers.size() > MAX_LINES) {
            lines.add("from " + (receivers.size() - MAX_LINES) + " other nodes to some");
        }
        return lines;
    }

    /**
     * Chooses whether to report a packet loss for two single nodes or for larger groups, such as
     * their subnets. Returns the pair with the most losses among those between which no packets get
     * through. If there is no such pair, returns the two single nodes.
     *
     * @param groups the pairs of sending and receiving groups to choose from, starting with the two
     *     single nodes
     */
    private Pair largestBlocked(List<Pair> groups) {
        return groups.stream()
                .filter(this::isBlocked)
                .reduce((a, b) -> losses.getOrDefault(b, 0) > losses.getOrDefault(a, 0) ? b : a)
                .orElse(groups.get(0));
    }

    /**
     * Returns whether no packet has arrived between two groups of nodes since the first loss.
     * Earlier arrivals are ignored, because they may predate the firewall change.
     */
    private boolean isBlocked(Pair group) {
        Long arrival = lastArrival.get(group);
        return arrival == null || arrival < firstLoss.getOrDefault(group, arrival);
    }

    /** Returns the groups that a node belongs to: itself, its network, and all nodes. */
    private static List<String> groups(Address node) {
        String network = node.isV4()
                ? node.host().replaceFirst("\\d+$", "*")
                : new Address(node.high(), 0, node.port()).host() + "/64";
        return List.of(node.toString(), network, "all nodes");
    }
}
