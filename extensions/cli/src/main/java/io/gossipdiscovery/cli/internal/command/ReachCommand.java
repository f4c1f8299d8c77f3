package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest.Traffic;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "reach",
        description = {
            "Finds firewalls: lists which nodes get no packets from which others.",
            "The answer is yes if all packets arrive."
        })
final class ReachCommand extends ClusterCommand {
    /** Time for packets to arrive, and for nodes to repeat a ping that was lost by chance. */
    private static final long PAUSE_MILLIS = 1_000;

    /**
     * The margin of error when one node's send time is compared with another node's receive time.
     * Both times are inexact, because the nodes' reports take a while to reach this command.
     */
    private static final long TOLERANCE_NANOS = Duration.ofSeconds(3).toNanos();

    /**
     * The number of working pairs of nodes that are collected for each transport. A larger cluster reports its latest
     * ones. Unanswered pings are always checked.
     */
    private static final int MAX_PAIRS = 20_000;

    /** A node that has left the pings of more senders unanswered is asked about all members, to keep the request small. */
    private static final int MAX_SENDERS = 1_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * One node's traffic reports, keyed by peer address, and the {@link System#nanoTime} at which
     * they were received.
     */
    private record Snapshot(long nanos, Map<Address, MemberTraffic> reports) {
        private long time(Address other, Function<MemberTraffic, @Nullable Duration> age) {
            MemberTraffic report = reports.get(other);
            Duration elapsed = report == null ? null : age.apply(report);
            return elapsed == null ? NEVER : nanos - elapsed.toNanos();
        }
    }

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException {
        return check(cluster, cluster.view());
    }

    /**
     * Checks whether the nodes can reach each other. First asks each node which of its pings are
     * unanswered. After a pause, asks each node when it last received a packet from each peer,
     * which shows whether those pings arrived.
     */
    static Answer check(ClusterClient cluster, ClusterView view) throws InterruptedException {
        List<Address> nodes = view.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .map(member -> member.id().address())
                .toList();
        Map<Address, Snapshot> sent = snapshots(cluster, nodes, node -> new Traffic(0, List.of()));
        Map<Address, List<Address>> senders = new HashMap<>();
        sent.forEach((from, it) -> it.reports
                .keySet()
                .forEach(to ->
                        senders.computeIfAbsent(to, key -> new ArrayList<>()).add(from)));
        Thread.sleep(PAUSE_MILLIS);
        Map<Address, Snapshot> received = snapshots(cluster, sent.keySet(), node -> {
            List<Address> unanswered = senders.getOrDefault(node, List.of());
            return unanswered.size() > MAX_SENDERS ? new Traffic() : new Traffic(MAX_PAIRS / sent.size(), unanswered);
        });
        PacketLoss udp = compare(sent, senders, received, MemberTraffic::udp, false);
        PacketLoss tcp = compare(sent, senders, received, MemberTraffic::tcp, true);

        List<String> text = new ArrayList<>();
        udp.summary().forEach(line -> text.add("No UDP " + line));
        tcp.summary().forEach(line -> text.add("No TCP " + line));
        if (!text.isEmpty()) {
            text.add("Check the firewalls. Each node needs its port open for UDP and TCP.");
        }
        view.live().stream()
                .filter(node -> !received.containsKey(node))
                .forEach(node -> text.add("Not checked, because it does not answer: " + node));
        view.problems(it -> it == ProblemKind.UDP_BLOCKED || it == ProblemKind.TCP_BLOCKED)
                .forEach(it -> text.add(it.text()));
        boolean isYes = text.isEmpty();
        if (isYes) {
            text.add("All packets between %d nodes arrive (%d pairs by UDP, %d by TCP)"
                    .formatted(received.size(), udp.size(), tcp.size()));
        }
        return new Answer(isYes, Map.of("noUdp", udp.lost(), "noTcp", tcp.lost()), text);
    }

    private static Map<Address, Snapshot> snapshots(
            ClusterClient cluster, Collection<Address> nodes, Function<Address, Traffic> request)
            throws InterruptedException {
        return cluster.ask(nodes, (reader, node) -> {
            Map<Address, MemberTraffic> reports = new HashMap<>();
            reader.request(node, request.apply(node))
                    .forEach(it -> reports.put(it.member().address(), it));
            return new Snapshot(System.nanoTime(), reports);
        });
    }

    /**
     * Finds the pings that were sent but did not arrive.
     *
     * @param keepsConnections whether the transport keeps its connections open, as TCP does. An
     *     idle connection is then assumed to be still working, unless a ping was lost
     */
    private static PacketLoss compare(
            Map<Address, Snapshot> sent,
            Map<Address, List<Address>> senders,
            Map<Address, Snapshot> received,
            Function<MemberTraffic, MemberTraffic.Ages> transport,
            boolean keepsConnections) {
        PacketLoss loss = new PacketLoss();
        received.forEach((to, receiver) -> {
            Set<Address> peers = new TreeSet<>(receiver.reports.keySet());
            peers.addAll(senders.getOrDefault(to, List.of()));
            peers.retainAll(sent.keySet());
            for (Address from : peers) {
                long ping = Objects.requireNonNull(sent.get(from))
                        .time(to, it -> transport.apply(it).sinceUnanswered());
                long last = receiver.time(from, it -> transport.apply(it).sinceReceived());
                if (last < ping - TOLERANCE_NANOS) {
                    loss.add(from, to, true, ping);
                } else if (last != NEVER) {
                    loss.add(from, to, false, keepsConnections ? receiver.nanos : last);
                }
            }
        });
        return loss;
    }
}
