package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.config.StartFailedException.Reason.BAD_ADDRESS;
import static io.gossipdiscovery.config.StartFailedException.Reason.NOT_SECURED;
import static io.gossipdiscovery.config.StartFailedException.Reason.PORT_TAKEN;
import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    static Stream<Arguments> refusals() {
        SecurityConfig auto = NodeConfig.lan().security();
        SecurityConfig none = NodeConfig.lan().security().withMode(SecurityMode.NONE);
        return Stream.of(
                arguments("localhost", "", auto, BAD_ADDRESS, "bind.address"),
                arguments("node.example", "", none, BAD_ADDRESS, "bind.address"),
                arguments("127.0.0.1", "node.example", none, BAD_ADDRESS, "advertise.address"),
                arguments("::", "", auto, NOT_SECURED, "security.mode"),
                arguments("0.0.0.0", "0.0.0.0", none, BAD_ADDRESS, "advertise.address"),
                arguments("127.0.0.1", "224.0.0.1", none, BAD_ADDRESS, "advertise.address"),
                arguments("203.0.113.7", "", none, BAD_ADDRESS, "bind.address"),
                arguments("203.0.113.7", "", auto, NOT_SECURED, "security.mode"),
                arguments("0.0.0.0", "127.0.0.1", auto, NOT_SECURED, "security.mode"),
                arguments("127.0.0.1", "203.0.113.7", auto, NOT_SECURED, "security.mode"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aBadAddressIsRefusedWithTheSettingToChange(
            String bind,
            String advertised,
            SecurityConfig security,
            StartFailedException.Reason reason,
            String property) {
        BindConfig place = NodeConfig.lan().bind().withAddress(bind).withAdvertisedAddress(advertised);
        StartFailedException refusal = refusal(config(place).security(security));
        assertThat(refusal.reason()).isEqualTo(reason);
        assertThat(refusal).hasMessageContaining(property);
    }

    @Test
    void aNodeRefusesAnInstanceThatAllOthersWouldDrop() {
        NodeConfig config = NodeConfig.local().cluster("start").bind("127.0.0.1", 0);
        Instance cloudMetadata = Instance.of("db", "db-1", "169.254.169.254", 80);
        Node running = nodes.add(Node.start(config));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> running.register(cloudMetadata))
                .withMessageContaining("link-local");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Node.startWith(config, self -> List.of(cloudMetadata)))
                .withMessageContaining("link-local");
        assertThat(running.registered()).isEmpty();
    }

    @Test
    void aPortTakenForTcpIsRefused() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, loopback())) {
            assertTaken(taken.getLocalPort());
        }
    }

    @Test
    void aPortTakenForUdpIsRefused() throws IOException {
        try (DatagramSocket taken = new DatagramSocket(new InetSocketAddress(loopback(), 0))) {
            assertTaken(taken.getLocalPort());
        }
    }

    @Test
    void theFirstFreePortOfARangeIsUsed() {
        GossipDiscovery one = nodes.start();
        int first = one.self().address().port();
        BindConfig range = NodeConfig.lan().bind().withPorts(first, Math.min(first + 50, 65535));
        GossipDiscovery two = nodes.add(Node.start(config(range)));
        assertThat(two.self().address().port()).isBetween(first + 1, first + 50);
    }

    @Test
    void theAdvertisedAddressIdentifiesTheNode() {
        BindConfig behind =
                NodeConfig.lan().bind().withAdvertisedAddress("127.0.0.5").withAdvertisedPort(4000);
        GossipDiscovery node = nodes.add(Node.start(config(behind)));
        assertThat(node.self().address()).hasToString("127.0.0.5:4000");
    }

    @Test
    void aWildcardNeedsAnAdvertisedAddress() {
        BindConfig all = NodeConfig.lan().bind().withAddress("0.0.0.0").withAdvertisedAddress("127.0.0.1");
        NodeConfig config = config(all).security(it -> it.withMode(SecurityMode.NONE));
        GossipDiscovery one = nodes.add(Node.start(config));
        GossipDiscovery two =
                nodes.startWith(it -> it.seeds(one.self().address().toString()).security(config.security()));
        Nodes.awaitAllKnown(one, two);
    }

    @Test
    @Tag("linux")
    void nodesCanUseIpv6() {
        assumeTrue(hasIPv6(), "this machine has no ::1");
        GossipDiscovery one = nodes.startWith(config -> config.bind("::1", 0));
        String seed = one.self().address().toString();
        GossipDiscovery two = nodes.startWith(config -> config.bind("::1", 0).seeds(seed));
        two.register(Nodes.instance("cart", "1"));
        Nodes.awaitAllKnown(one, two);
        Nodes.awaitListed(one, "cart", "1");
    }

    @Test
    void eachStartHasAHigherGeneration() {
        GossipDiscovery one = nodes.start();
        one.close();
        await("the clock has advanced")
                .until(() -> System.currentTimeMillis() > one.self().started().toEpochMilli());
        GossipDiscovery two = nodes.start();
        assertThat(two.self().generation()).isGreaterThan(one.self().generation());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7946",
                "10.77.3",
                "10.77.0.256",
                "host:",
                ":7946",
                "host:0",
                "host:65536",
                "host:x",
                "a b:7946",
                "::1:7946",
                "http://host:7946"
            })
    void aMalformedSeedIsRefused(String seed) {
        assertThatThrownBy(() -> Node.start(NodeConfig.lan().seeds(seed)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + seed + "'");
    }

    private void assertTaken(int port) {
        StartFailedException refusal = refusal(config(NodeConfig.lan().bind().withPorts(port, port)));
        assertThat(refusal.reason()).isEqualTo(PORT_TAKEN);
        assertThat(refusal).hasMessageContaining("bind.port " + port);
    }

    private static StartFailedException refusal(NodeConfig config) {
        return catchThrowableOfType(StartFailedException.class, () -> Node.start(config));
    }

    private static NodeConfig config(BindConfig bind) {
        return NodeConfig.local().cluster("test").bind(bind).seeds(List.of());
    }

    private static boolean hasIPv6() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static InetAddress loopback() throws IOException {
        return InetAddress.getByName("127.0.0.1");
    }
}
