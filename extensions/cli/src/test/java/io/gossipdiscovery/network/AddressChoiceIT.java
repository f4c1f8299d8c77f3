package io.gossipdiscovery.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A node that listens on 0.0.0.0, in networks that look like those of common platforms. Its device
 * {@code cluster} leads to a peer, and its device {@code other} comes first and leads nowhere.
 */
@RequiresNamespaces
@Execution(ExecutionMode.CONCURRENT)
@Tag("network")
class AddressChoiceIT {
    private static final Path JAR = Path.of("target/gossip.jar");

    private final Namespace node = Namespace.open();
    private final Namespace peer = node.openNeighbor();
    private final List<ChildProcess> agents = new ArrayList<>();
    private final StringBuffer log = new StringBuffer();

    private Path hosts;
    private boolean prefersIpv6;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        hosts = Files.writeString(folder.resolve("hosts"), "");
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(SecureRandom.getSeed(32)));
        ip(
                node,
                "link add other type veth peer name nowhere",
                "link add cluster type veth peer name cluster netns " + peer.pid(),
                "link set other up",
                "link set nowhere up",
                "link set cluster up");
        ip(
                peer,
                "link set cluster up",
                "address add 10.1.0.1/24 dev cluster",
                "address add fd00::1/64 dev cluster nodad");
    }

    @AfterEach
    void close() {
        agents.forEach(ChildProcess::end);
        peer.close();
        node.close();
    }

    @Test
    void aLinkLocalAddressIsNeverChosenAsOnFargate() {
        ip(node, "address add 169.254.172.2/22 dev other", "address add 10.1.0.2/24 dev cluster");

        startNode("--seed=seed.test");

        awaitLog("Other nodes reach this one at 10.1.0.2");
    }

    @Test
    void theDefaultRouteBeatsTheBridgeOfAContainerEngine() {
        ip(
                node,
                "address add 172.17.0.1/16 dev other",
                "address add 10.1.0.2/24 dev cluster",
                "route add default via 10.1.0.1");

        startNode();

        awaitLog("Other nodes reach this one at 10.1.0.2");
    }

    @Test
    void aSeedThatEntersDnsLateCorrectsTheGuess() throws IOException {
        addPublicAndPrivateNetwork();
        startPeer("10.1.0.1");
        startNode("--seed=seed.test");
        awaitLog("Other nodes reach this one at 198.51.100.2");

        Files.writeString(hosts, "10.1.0.1 seed.test\n");

        awaitInstanceAt("10.1.0.1", "10.1.0.2");
    }

    @Test
    void aSeedThatAnswersBeatsADeadOneInAnotherNetwork() {
        addPublicAndPrivateNetwork();
        startPeer("10.1.0.1");

        startNode("--seed=192.0.2.1", "--seed=10.1.0.1");

        awaitInstanceAt("10.1.0.1", "10.1.0.2");
    }

    @Test
    void aNodeWithoutSeedsLearnsItsAddressFromItsFirstPeer() {
        addPublicAndPrivateNetwork();
        startNode();
        awaitLog("Other nodes reach this one at 198.51.100.2");

        startPeer("10.1.0.1", "--seed=10.1.0.2");

        awaitInstanceAt("10.1.0.1", "10.1.0.2");
    }

    @Test
    void theSameSettingsWorkWithIpv6Only() throws IOException {
        ip(node, "address add fd00::2/64 dev cluster nodad");
        Files.writeString(hosts, "fd00::1 seed.test\n");

        prefersIpv6 = true;
        startPeer("fd00::1");
        startNode("--seed=seed.test");

        awaitInstanceAt("fd00::1", "fd00::2");
    }

    @Test
    void aNodeKeepsItsAddressFamilyIfTheSeedNameHasBoth() throws IOException {
        ip(node, "address add 10.1.0.2/24 dev cluster", "address add fd00::2/64 dev cluster nodad");
        Files.writeString(hosts, "10.1.0.1 seed.test\n10.1.0.2 seed.test\nfd00::1 seed.test\nfd00::2 seed.test\n");

        startNode("--seed=seed.test");
        startPeer("0.0.0.0", "--seed=seed.test");

        awaitInstanceAt("10.1.0.1", "10.1.0.2");
        assertThat(log).doesNotContain("Changed the advertised address");
    }

    @Test
    void aJvmThatPrefersIpv6IsReachableForAPeerThatHasOnlyIpv4() throws IOException {
        ip(node, "address add 10.1.0.2/24 dev cluster", "address add fd00::2/64 dev cluster nodad");
        ip(peer, "address delete fd00::1/64 dev cluster");
        Files.writeString(hosts, "10.1.0.1 seed.test\n10.1.0.2 seed.test\nfd00::2 seed.test\n");
        startPeer("10.1.0.1");
        prefersIpv6 = true;

        startNode("--seed=seed.test");

        awaitInstanceAt("10.1.0.1", "10.1.0.2");
    }

    @Test
    void aPeerThatUsesTheOtherAddressFamilyMovesNoNodeThatHasARouteToItsSeeds() {
        ip(node, "address add 10.1.0.2/24 dev cluster", "address add fd00::2/64 dev cluster nodad");
        startNode("--seed=10.1.0.9");
        awaitLog("Node 10.1.0.2:7946 started");

        startPeer("0.0.0.0", "--seed=[fd00::2]:7946");

        awaitInstanceAt("fd00::1", "10.1.0.2");
        assertThat(log).doesNotContain("Changed the advertised address");
    }

    @Test
    void aNodeWithoutSeedsLearnsItsAddressFamilyFromItsFirstPeer() {
        ip(node, "address add 198.51.100.2/24 dev other", "address add fd00::2/64 dev cluster nodad");
        startNode();
        awaitLog("Node 198.51.100.2:7946 started");

        startPeer("fd00::1", "--seed=[fd00::2]:7946");

        awaitInstanceAt("fd00::1", "fd00::2");
    }

    @Test
    void aNodeWhoseMachineGetsAnotherAddressRegistersAgainThroughItsSeed() {
        ip(node, "address add 10.1.0.2/24 dev cluster");
        startPeer("10.1.0.1");
        startNode("--seed=10.1.0.1");
        awaitInstanceAt("10.1.0.1", "10.1.0.2");

        ip(node, "address delete 10.1.0.2/24 dev cluster", "address add 10.1.0.3/24 dev cluster");

        awaitLog("its instances to 10.1.0.3 (was 10.1.0.2)");
        awaitOnlyInstanceAt("10.1.0.3");
    }

    @Test
    void aNodeWithoutSeedsFindsItsNextAddressThroughAMember() {
        addPublicAndPrivateNetwork();
        startNode();
        startPeer("10.1.0.1", "--seed=10.1.0.2");
        awaitInstanceAt("10.1.0.1", "10.1.0.2");

        ip(node, "address delete 10.1.0.2/24 dev cluster", "address add 10.1.0.3/24 dev cluster");

        awaitLog("its instances to 10.1.0.3 (was 10.1.0.2)");
        awaitOnlyInstanceAt("10.1.0.3");
    }

    /** The device {@code cluster} stands in for the VPN. Without it, the default route leads nowhere. */
    @Test
    void aNodeTakesNoAddressThatReachesNobodyWhileItsVpnIsDown() {
        addPublicAndPrivateNetwork();
        startPeer("10.1.0.1");
        startNode("--seed=10.1.0.1");
        awaitInstanceAt("10.1.0.1", "10.1.0.2");

        ip(node, "address delete 10.1.0.2/24 dev cluster");
        awaitLog("looks for another one that reaches a seed or a member");
        ip(node, "address add 10.1.0.3/24 dev cluster");

        awaitLog("its instances to 10.1.0.3 (was 10.1.0.2)");
        awaitOnlyInstanceAt("10.1.0.3");
        assertThat(log).doesNotContain("its instances to 198.51.100.2");
    }

    /** A node of another cluster stands in for the program that has the default port. */
    @Test
    void aNodeThatStaysAloneSaysThatTheDefaultPortIsInUse() {
        startPeer("10.1.0.1", "--cluster=other");
        awaitLog("Node 10.1.0.1:7946 started");

        startPeer("10.1.0.1", "--seed=10.1.0.1");

        awaitLog("Found no other node of cluster 'default' yet");
        assertThat(log).contains("Port 7946 is in use on this machine, so this node listens on 7947");
    }

    private void addPublicAndPrivateNetwork() {
        ip(
                node,
                "address add 198.51.100.2/24 dev other",
                "route add default via 198.51.100.1",
                "address add 10.1.0.2/24 dev cluster");
    }

    /** The port of the node stands in for that of a service. */
    private void startNode(String... options) {
        start(node, List.of("agent", "--bind=0.0.0.0", "--service=web=7946"), options);
    }

    private void startPeer(String host, String... options) {
        start(peer, List.of("agent", "--bind=" + host), options);
    }

    private void start(Namespace namespace, List<String> arguments, String... options) {
        List<String> command = gossip(arguments);
        command.addAll(List.of(options));
        agents.add(ChildProcess.startGuarded(namespace.inside(command), line -> log.append(line + "\n")));
    }

    private List<String> gossip(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                ChildProcess.SAME_HOME,
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djdk.net.hosts.file=" + hosts,
                "-Dsun.net.inetaddr.negative.ttl=0",
                "-Djava.net.preferIPv6Addresses=" + prefersIpv6,
                "-jar",
                JAR.toAbsolutePath().toString()));
        command.addAll(arguments);
        command.add("--key-file=" + hosts.resolveSibling("key"));
        return command;
    }

    private void awaitLog(String text) {
        RealCluster.await(text, () -> log.indexOf(text) >= 0, () -> log);
    }

    private void awaitInstanceAt(String peerHost, String host) {
        awaitCalled(peerHost, host, List::contains);
    }

    private void awaitOnlyInstanceAt(String host) {
        awaitCalled("10.1.0.1", host, (called, address) -> called.equals(List.of(address)));
    }

    private void awaitCalled(String peerHost, String host, BiPredicate<List<String>, String> condition) {
        List<String> services = peer.inside(gossip(List.of("services", "web", "--seed=" + Address.of(peerHost, 7946))));
        String address = Address.of(host, 7946).toString();
        RealCluster.await(
                "the peer calls web at " + address,
                () -> condition.test(
                        ChildProcess.run("", services)
                                .output()
                                .lines()
                                .filter(it -> it.startsWith("web") && it.endsWith("yes"))
                                .map(it -> it.split(" +")[2])
                                .toList(),
                        address),
                () -> ChildProcess.run("", services).output() + log);
    }

    private static void ip(Namespace namespace, String... commands) {
        namespace.runOrFail(String.join("\n", commands) + "\n", List.of(ChildProcess.tool("ip"), "-batch", "-"));
    }
}
