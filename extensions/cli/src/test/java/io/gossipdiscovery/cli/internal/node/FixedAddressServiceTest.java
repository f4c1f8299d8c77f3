package io.gossipdiscovery.cli.internal.node;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;
import static io.gossipdiscovery.internal.transport.TcpProbe.Result.ACCEPTED;
import static io.gossipdiscovery.internal.transport.TcpProbe.Result.NO_REPLY;
import static io.gossipdiscovery.internal.transport.TcpProbe.Result.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FixedAddressServiceTest {
    private static final String DB = "db=127.0.0.1:5432";

    /** Makes the server close the connection without an answer. */
    private static final int NO_ANSWER = 0;

    private final RunningNode first = RunningNode.start(NodeConfig.local());
    private final RunningNode second =
            RunningNode.start(NodeConfig.local().seeds(first.self().address().toString()));

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    /** Returns the services of these options. The first word is the value of {@code --service}. */
    private static List<FixedAddressService> services(RunningNode node, String options) {
        return CommandLine.populateCommand(new ServiceOptions(), ("--service " + options).split(" "))
                .services()
                .stream()
                .map(it -> new FixedAddressService(node, it))
                .toList();
    }

    private static FixedAddressService service(RunningNode node, String options) {
        return services(node, options).get(0);
    }

    private void awaitStatus(InstanceStatus status) {
        await(() -> listed(second).stream().anyMatch(it -> it.instance().status() == status));
    }

    private static List<CatalogEntry> listed(RunningNode node) {
        return node.catalog().all("db");
    }

    @Test
    void itIsListedWhileItsPortAcceptsAndNoConnectionStaysOpen() throws IOException {
        FixedAddressService service;
        try (ServerSocket db = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            service = service(first, "db=" + db.getLocalPort());
            service.probe();
            await(() -> listed(second).size() == 1);
            try (Socket probe = db.accept()) {
                assertThat(probe.getInputStream().read()).isEqualTo(-1);
            }
        }
        service.probe();
        await(() -> listed(second).isEmpty());
    }

    @Test
    void anAgentThatCannotConnectLeavesItToOneThatCan() {
        FixedAddressService reaches = service(first, DB);
        FixedAddressService cutOff = service(second, DB);
        reaches.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
        cutOff.update(ACCEPTED);
        await(() ->
                first.members().stream().noneMatch(it -> it.externalInstances().isEmpty()));
        assertThat(listed(first)).hasSize(1);

        cutOff.update(NO_REPLY);
        cutOff.update(NO_REPLY);
        assertThat(second.externalInstances().all()).hasSize(1);
        IntStream.range(0, 3).forEach(i -> cutOff.update(NO_REPLY));
        await(() ->
                first.members().stream().anyMatch(it -> it.externalInstances().isEmpty()));
        assertThat(listed(first)).singleElement().matches(it -> it.state() == InstanceState.UP);

        reaches.update(REFUSED);
        await(() -> listed(second).stream().anyMatch(it -> it.state().mayHaveStopped()));
        IntStream.range(0, 2).forEach(i -> reaches.update(REFUSED));
        await(() -> listed(second).stream().allMatch(entry -> !entry.isRegistered()));
    }

    @Test
    void aDeadServiceDoesNotStayUnconfirmed() {
        // With probes, the node would find out by itself.
        FixedAddressService earlier = service(first, DB + " --no-probe");
        earlier.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
        NodeOptions.leave(first);
        await(() -> listed(second).stream().anyMatch(entry -> !entry.isRegistered()));

        FixedAddressService service = service(second, DB);
        service.update(REFUSED);
        await(() -> listed(second).isEmpty());

        service.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
    }

    @Test
    void tagsAndMetadataBelongToThePrecedingService() {
        String options = "a=1 --tag x=Y --metadata k=v=w --tag z --service b=2 --service c=3 --tag z";

        assertThat(services(first, options))
                .map(it -> Map.copyOf(it.instance().metadata()))
                .containsExactly(Map.of("tag.0", "x=Y", "tag.1", "z", "k", "v=w"), Map.of(), Map.of("tag.0", "z"));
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
                service.probe();
                awaitStatus(InstanceStatus.UP);

                answer.set(failure);
                service.probe();
                awaitStatus(InstanceStatus.DOWN);
                assertThat(second.select("db").instances()).isEmpty();
            }
        } finally {
            server.stop(0);
        }

        assertThat(service.drain()).as("draining would make it a last resort").isFalse();
        assertThat(service.deregister()).isTrue();
        await(() -> listed(second).isEmpty());
    }

    @Test
    void aLateCheckUndoesNeitherTheDrainNorTheDeregistration() {
        FixedAddressService service = service(first, "db=5432");
        service.update(ACCEPTED);

        assertThat(service.drain()).isTrue();
        service.update(ACCEPTED);
        assertThat(first.externalInstances().all()).map(Instance::status).containsExactly(InstanceStatus.DRAINING);

        service.deregister();
        service.update(ACCEPTED);
        assertThat(first.externalInstances().all()).isEmpty();
    }

    @Test
    void twoFormsOfOneAddressDoNotReplaceEachOther() {
        service(first, "db=5432").update(ACCEPTED);
        await(() -> listed(second).size() == 1);

        service(second, DB).update(ACCEPTED);

        assertThat(second.externalInstances().all()).isEmpty();
    }
}
