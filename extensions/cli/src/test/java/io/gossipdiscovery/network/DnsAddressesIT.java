package io.gossipdiscovery.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent serves DNS on all addresses. Like other resolvers, dig ignores a reply from an address that it has not asked. */
@NullMarked
@RequiresNamespaces
@Tag("network")
@Tag("release")
class DnsAddressesIT {
    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:8600", "[::]:8600"})
    void aReplyComesFromTheAddressThatWasAsked(String wildcard) {
        try (Namespace server = Namespace.open();
                Namespace client = server.openNeighbor()) {
            ip(
                    server,
                    "link add lan type veth peer name lan netns " + client.pid(),
                    "link set lan up",
                    "address add 10.1.0.2/24 dev lan",
                    "address add 10.1.0.3/24 dev lan",
                    "address add fd00::2/64 dev lan nodad",
                    "address add fd00::3/64 dev lan nodad");
            ip(client, "link set lan up", "address add 10.1.0.1/24 dev lan", "address add fd00::1/64 dev lan nodad");
            List<String> log = new CopyOnWriteArrayList<>();
            String jar = Path.of("target/gossip.jar").toAbsolutePath().toString();
            List<String> command = List.of(
                    ChildProcess.java(),
                    ChildProcess.SAME_HOME,
                    "-XX:TieredStopAtLevel=1",
                    "-jar",
                    jar,
                    "agent",
                    "--open=dns",
                    "--dns=" + wildcard);
            ChildProcess agent = ChildProcess.startGuarded(server.inside(command), log::add);
            try (agent) {
                awaitAnswers(server, log, "127.0.0.1", "::1");
                awaitAnswers(client, log, "10.1.0.2", "10.1.0.3", "fd00::2", "fd00::3");

                ip(server, "address add 10.1.0.4/24 dev lan", "address add fd00::4/64 dev lan");
                awaitAnswers(client, log, "10.1.0.4", "fd00::4");

                assertThat(sockets(server)).contains("10.1.0.4");
                ip(server, "address delete 10.1.0.4/24 dev lan");
                RealCluster.await("the socket closes", () -> !sockets(server).contains("10.1.0.4"), () -> log);
                awaitAnswers(server, log, "127.0.0.1", "10.1.0.3");
            }
        }
    }

    private static void awaitAnswers(Namespace client, List<String> log, String... servers) {
        for (String server : servers) {
            List<String> dig = client.inside(List.of(
                    ChildProcess.tool("dig"), "+tries=1", "+time=1", "-p8600", "@" + server, "web.service.consul"));
            RealCluster.await(
                    "an answer of " + server,
                    () -> ChildProcess.run("", dig).exitCode() == 0,
                    () -> ChildProcess.run("", dig).output() + log);
        }
    }

    private static String sockets(Namespace namespace) {
        return namespace.runOrFail("", List.of(ChildProcess.tool("ss"), "--udp", "--listening", "--numeric"));
    }

    private static void ip(Namespace namespace, String... commands) {
        namespace.runOrFail(String.join("\n", commands) + "\n", List.of(ChildProcess.tool("ip"), "-batch", "-"));
    }
}
