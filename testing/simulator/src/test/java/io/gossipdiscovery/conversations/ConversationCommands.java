package io.gossipdiscovery.conversations;

import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Runs the commands of a conversation file on a simulated cluster. Each packet takes one
 * millisecond. The README of the folder describes all commands.
 */
final class ConversationCommands {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private SimCluster cluster;
    private Transcript transcript;

    /** Runs some commands and returns what happened. */
    List<String> run(List<String> commands) {
        commands.forEach(this::command);
        return transcript.take();
    }

    private void command(String line) {
        List<String> words = List.of(line.split(" +"));
        List<String> rest = words.subList(1, words.size());
        switch (words.get(0)) {
            case "cluster" -> build(rest);
            case "form" -> form(rest);
            case "follow" -> transcript.follow(rest.equals(List.of("all")) ? List.of() : rest);
            case "hide" -> transcript.hide(rest);
            case "rumors" -> transcript.showRumors(rest.equals(List.of("on")));
            case "run" -> run(rest, true);
            case "skip" -> run(rest, false);
            case "members" -> members();
            case "expect" -> assertThat(condition(rest).getAsBoolean()).as(line).isTrue();
            case "register" -> cluster.setInstances(node(rest.get(0)), instances(rest));
            case "check" -> recorded(() -> cluster.checkNow(node(rest.get(0)), node(rest.get(1))));
            case "forge" -> forge(rest);
            case "block" -> block(rest);
            case "isolate" -> cluster.network().isolate(nodes(rest));
            case "mute" -> cluster.network().mute(nodes(rest));
            case "deafen" -> cluster.network().deafen(nodes(rest));
            case "cut" -> cluster.network().breakLifelines();
            case "heal" -> cluster.network().heal();
            default -> nodeCommand(line, words.get(0), rest);
        }
    }

    private void nodeCommand(String line, String verb, List<String> nodes) {
        for (int node : nodes(nodes)) {
            switch (verb) {
                case "start" -> recorded(() -> cluster.start(node));
                case "crash" -> recorded(() -> cluster.crash(node));
                case "kill" -> recorded(() -> cluster.kill(node));
                case "restart" -> recorded(() -> cluster.restart(node));
                case "pause" -> recorded(() -> cluster.pause(node));
                case "resume" -> recorded(() -> cluster.resume(node));
                case "leave" -> recorded(() -> cluster.leave(node));
                default -> throw new IllegalArgumentException("unknown command: " + line);
            }
        }
    }

    /** {@code cluster <nodes> seed=<n> [interval=<duration>] [lifelines=<n>]}. */
    private void build(List<String> words) {
        int nodes = Integer.parseInt(words.get(0));
        Map<String, String> options = words.stream()
                .skip(1)
                .map(word -> word.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Duration period = duration(options.getOrDefault("interval", "1s"));
        NodeConfig probe = NodeConfig.lan()
                .with(PROBE_INTERVAL, period)
                .with(LIFELINES, Integer.parseInt(options.getOrDefault("lifelines", "0")));
        Duration delay = Duration.ofMillis(1);
        transcript = new Transcript(nodes);
        cluster = SimCluster.of(nodes)
                .seed(Long.parseLong(options.get("seed")))
                .scenario("conversation")
                .config(probe)
                .quality(LinkQuality.calm().withDelay(delay, delay))
                .traceListener(transcript)
                .build();
        transcript.of(cluster);
    }

    /** Like {@code cluster}, but all nodes are started and have no news left. */
    private void form(List<String> words) {
        build(words);
        cluster.startAll();
        cluster.runUntil(cluster::converged, LIMIT);
        cluster.runFor(Duration.ofSeconds(2));
    }

    private void run(List<String> words, boolean isRecorded) {
        transcript.record(isRecorded);
        if (words.get(0).equals("until")) {
            cluster.runUntil(condition(words.subList(1, words.size())), LIMIT);
        } else {
            cluster.runFor(duration(words.get(0)));
        }
        transcript.record(false);
    }

    private void recorded(Runnable action) {
        transcript.record(true);
        action.run();
        transcript.record(false);
    }

    /** {@code converged}, {@code <a> is stopped}, {@code <a> sees <b> <STATUS or nothing>}. */
    private BooleanSupplier condition(List<String> words) {
        if (words.equals(List.of("converged"))) {
            return cluster::converged;
        }
        if (words.get(1).equals("is")) {
            return () -> !cluster.node(node(words.get(0))).isAlive();
        }
        int about = node(words.get(2));
        boolean isNothing = words.get(3).equals("nothing");
        MemberStatus status = isNothing ? null : MemberStatus.valueOf(words.get(3));
        return () -> words.get(0).equals("all")
                ? Scenario.everyoneSees(cluster, about, status)
                : cluster.node(node(words.get(0))).status(about).orElse(null) == status;
    }

    private void members() {
        for (int i = 0; i < cluster.size(); i++) {
            if (cluster.node(i).isAlive()) {
                List<Member> members = cluster.node(i).members();
                transcript.addLine(transcript.name(members.get(0).id())
                        + " knows: "
                        + members.stream()
                                .skip(1)
                                .map(member -> Transcript.text(transcript, member))
                                .sorted()
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    private List<Instance> instances(List<String> words) {
        List<Instance> instances = new ArrayList<>();
        for (String service : words.subList(1, words.size())) {
            instances.addAll(
                    service.equals("many")
                            ? Scenario.manyInstances()
                            : List.of(Instance.of(service, service + "-1", "10.9.9.9", 9000)));
        }
        return instances;
    }

    /** {@code block a>b [udp|tcp]}. */
    private void block(List<String> words) {
        int from = node(words.get(0));
        int to = Transcript.index(words.get(0).substring(2));
        if (words.size() == 1) {
            cluster.network().block(from, to);
        } else {
            TransportKind transport = words.get(1).equals("udp") ? TransportKind.UDP : TransportKind.TCP;
            cluster.network().block(transport, from, to);
        }
    }

    /** {@code forge a>b suspect c 1} sends a packet to b in the name of a. */
    private void forge(List<String> words) {
        int from = node(words.get(0));
        int to = Transcript.index(words.get(0).substring(2));
        NodeId sender = cluster.node(from).id();
        NodeId about = transcript.id(words.get(2));
        long number = Long.parseLong(words.get(3));
        Rumor rumor = switch (words.get(1).toLowerCase(Locale.ROOT)) {
            case "alive" -> new Rumor.Alive(about, number);
            case "suspect" -> new Rumor.Suspect(about, number, sender, NO_REPLY);
            case "dead" -> new Rumor.Dead(about, number, sender, 0, NO_REPLY, null);
            case "left" -> new Rumor.Left(about, number, 0);
            case "generation" -> new Rumor.Alive(new NodeId(about.address(), number), 1);
            default -> forgedMetadata(number).toRumor(about);
        };
        PacketWriter packet = new PacketWriter(cluster.node(from).config().cluster(), WireFormat.MAX_TCP_BYTES);
        packet.begin(sender, cluster.node(to).id().generation(), new Message.Gossip());
        packet.add(RumorCodec.encode(rumor));
        recorded(() -> cluster.network().send(TransportKind.UDP, from, SimAddresses.of(to), packet.finish()));
    }

    private static MemberMetadata forgedMetadata(long version) {
        List<Instance> forged = List.of(Instance.of("forged", "forged-1", "10.6.6.6", 666));
        RecordEncoder encoder = new RecordEncoder(new TreeMap<>());
        return new MemberMetadata(version, WireVersions.CURRENT, encoder.encode(forged, List.of()));
    }

    /** {@code 150ms} or {@code 2s}. */
    private static Duration duration(String text) {
        return text.endsWith("ms")
                ? Duration.ofMillis(Long.parseLong(text.replace("ms", "")))
                : Duration.ofSeconds(Long.parseLong(text.replace("s", "")));
    }

    private static int node(String name) {
        return Transcript.index(name);
    }

    private static int[] nodes(List<String> names) {
        return names.stream().mapToInt(ConversationCommands::node).toArray();
    }
}
