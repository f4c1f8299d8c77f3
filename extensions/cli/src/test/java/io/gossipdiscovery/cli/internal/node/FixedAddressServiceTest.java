package io.gossipdiscovery.cli.internal.node;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;
import static io.gossipdiscovery.internal.transport.TcpProbe.Result.ACCEPTED;
import static io.gossipdiscovery.internal.transport.TcpProbe.Result.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

class FixedAddressServiceTest {
    private static final String DB = "db=127.0.0.1:5432";

    /** Makes the server close the connection without an answer. */
    private static final int NO_ANSWER = 0;

    private final Node first = Node.start(NodeConfig.local());
    private final Node second =
            Node.start(NodeConfig.local().seeds(first.self().address().toString()));

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    /** Returns the services of these options. The first word is the value of {@code --service}. */
    private static List<FixedAddressService> services(Node node, String options) {
        return CommandLine.populateCommand(new ServiceOptions(), ("--service " + options).split(" "))
                .services()
                .stream()
                .map(it -> new FixedAddressService(node.self().address(), Map.of("zone", "a"), it))
                .toList();
    }

    private static FixedAddressService service(Node node, String options) {
        return services(node, options).get(0);
    }

    /** Does what the agent on the first node does once a second. */
    private void check(FixedAddressService service) {
        service.probe(first.self().address());
        service.publish(first);
    }

    private static void report(FixedAddressService service, TcpProbe.Result result, Node node) {
        service.update(result, Optional.empty());
        service.publish(node);
    }

    private void awaitStatus(InstanceStatus status) {
        await(() -> listed(second).stream().anyMatch(it -> it.instance().status() == status));
    }

    private static List<CatalogEntry> listed(Node node) {
        return node.catalog().all("db");
    }

    @Test
    void itIsListedWhileItsPortAcceptsAndNoConnectionStaysOpen() throws IOException {
        FixedAddressService service;
        try (ServerSocket db = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            service = service(first, "db=" + db.getLocalPort());
            check(service);
            await(() -> listed(second).size() == 1);
            try (Socket probe = db.accept()) {
                assertThat(probe.getInputStream().read()).isEqualTo(-1);
            }
        }
        check(service);
        await(() -> listed(second).isEmpty());
    }

    @Test
    void anAgentThatCannotConnectLeavesItToOneThatCan() {
        FixedAddressService reaches = service(first, DB);
        FixedAddressService cutOff = service(second, DB);
        report(reaches, ACCEPTED, first);
        report(cutOff, ACCEPTED, second);
        await(() -> listed(first).size() == 2);

        report(cutOff, NO_REPLY, second);
        report(cutOff, NO_REPLY, second);
        assertThat(second.registered()).map(Instance::status).containsExactly(InstanceStatus.UP);
        report(cutOff, NO_REPLY, second);
        await(() -> first.select("db").instances().size() == 1);
        assertThat(first.select("db").entries()).map(CatalogEntry::node).containsExactly(first.self());
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCEPTED", "REFUSED", "NO_REPLY"})
    void aSilentServiceIsALastResortForALimitedTime(TcpProbe.Result next) {
        FixedAddressService service = service(first, DB);
        report(service, ACCEPTED, first);
        for (int i = 0; i < FixedAddressService.LAST_RESORT_CHECKS; i++) {
            report(service, NO_REPLY, first);
        }
        awaitStatus(InstanceStatus.DRAINING);
        assertThat(second.select("db").instances()).hasSize(1);

        report(service, next, first);

        List<InstanceStatus> expected = next == ACCEPTED ? List.of(InstanceStatus.UP) : List.of();
        assertThat(first.registered()).map(Instance::status).isEqualTo(expected);
    }

    @Test
    void anUnhealthyServiceDoesNotBecomeALastResortWhenItFallsSilent() {
        FixedAddressService service = service(first, "db=5432");
        service.update(ACCEPTED, Optional.of("503"));

        for (int i = 0; i < TcpProbe.MAX_SILENT; i++) {
            report(service, NO_REPLY, first);
        }

        assertThat(first.registered()).isEmpty();
    }

    @Test
    void aServiceWithoutProbesIsListedAlthoughItsPortIsClosed() {
        check(service(first, "db=1 --no-probe"));

        assertThat(first.registered()).singleElement().matches(it -> !it.canBeProbed());
    }

    @Test
    void onlyAServiceOfThisMachineHasTheLabelsOfTheNode() {
        assertThat(service(first, "db=5432").instance().metadata()).containsEntry("zone", "a");
        assertThat(service(first, DB).instance().metadata()).doesNotContainKey("zone");
    }

    @Test
    void tagsAndMetadataBelongToThePrecedingService() {
        String options =
                "a=1 --tag x=Y --metadata k=v=w --tag z --service b=2 --metadata management.port=2 --service c=3 --tag z";

        assertThat(services(first, options))
                .map(it -> Map.copyOf(it.instance().metadata()))
                .containsExactly(
                        Map.of("tag.0", "x=Y", "tag.1", "z", "k", "v=w", "zone", "a", "management.port", "-1"),
                        Map.of("zone", "a", "management.port", "2"),
                        Map.of("tag.0", "z", "zone", "a", "management.port", "-1"));
    }

    @Test
    void theStatusFollowsTheHealthCheck() throws IOException {
        AtomicInteger answer = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/healthz", exchange -> {
            try (exchange) {
                if (answer.get() != NO_ANSWER) {
                    exchange.sendResponseHeaders(answer.get(), -1);
                }
            }
        });
        server.start();
        FixedAddressService service = service(first, "db=" + server.getAddress().getPort() + " --health /healthz");
        try {
            for (int failure : List.of(503, 302, NO_ANSWER)) {
                answer.set(204);
                check(service);
                awaitStatus(InstanceStatus.UP);

                answer.set(failure);
                check(service);
                awaitStatus(InstanceStatus.DOWN);
                assertThat(second.select("db").instances()).isEmpty();
            }
        } finally {
            server.stop(0);
        }

        check(service);
        await(() -> listed(second).isEmpty());
    }

    @Test
    void aLateCheckUndoesNeitherTheDrainNorTheDeregistration() {
        FixedAddressService service = service(first, "db=5432");
        report(service, ACCEPTED, first);

        service.stop();
        first.drain(Duration.ZERO);
        report(service, ACCEPTED, first);
        assertThat(first.registered()).map(Instance::status).containsExactly(InstanceStatus.DRAINING);

        first.deregister(service.instance());
        report(service, ACCEPTED, first);
        assertThat(first.registered()).isEmpty();
    }
}
