package io.gossipdiscovery.cli.internal.node;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.ACCEPTED;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.NO_REPLY;
import static io.gossipdiscovery.internal.shared.TcpProbe.Result.REFUSED;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.shared.config.NodeConfig;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.model.MemberStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;

class FixedAddressServiceTest {
    private static final String DB = "db=127.0.0.1:5432";

    private final GossipDiscovery first = NodeAccess.start(NodeConfig.local());
    private final GossipDiscovery second =
            NodeAccess.start(NodeConfig.local().seeds(first.self().address().toString()));

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private static List<CatalogEntry> listed(GossipDiscovery node) {
        return node.catalog().all("db");
    }

    @Test
    void itIsListedWhileItsPortAcceptsAndNoConnectionStaysOpen() throws IOException {
        FixedAddressService service;
        try (ServerSocket db = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            service = new FixedAddressService(first, "db=" + db.getLocalPort());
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
        FixedAddressService reaches = new FixedAddressService(first, DB);
        FixedAddressService cutOff = new FixedAddressService(second, DB);
        reaches.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
        cutOff.update(ACCEPTED);
        await(() -> first.members().stream().noneMatch(it -> it.held().isEmpty()));
        assertThat(listed(first)).hasSize(1);

        cutOff.update(NO_REPLY);
        cutOff.update(NO_REPLY);
        assertThat(second.held().all()).hasSize(1);
        IntStream.range(0, 3).forEach(i -> cutOff.update(NO_REPLY));
        await(() -> first.members().stream().anyMatch(it -> it.held().isEmpty()));
        assertThat(listed(first)).singleElement().matches(it -> it.status() == MemberStatus.ALIVE);

        reaches.update(REFUSED);
        await(() -> listed(second).stream().anyMatch(it -> it.status() == MemberStatus.SUSPECT));
        IntStream.range(0, 2).forEach(i -> reaches.update(REFUSED));
        await(() -> listed(second).stream().allMatch(CatalogEntry::isOrphan));
    }

    @Test
    void aDeadServiceDoesNotStayAsAnOrphan() {
        FixedAddressService earlier = new FixedAddressService(first, DB);
        earlier.forbidProbes(); // otherwise, the node would find out by itself
        earlier.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
        NodeOptions.leave(first);
        await(() -> listed(second).stream().anyMatch(CatalogEntry::isOrphan));

        FixedAddressService service = new FixedAddressService(second, DB);
        service.update(REFUSED);
        await(() -> listed(second).isEmpty());

        service.update(ACCEPTED);
        await(() -> listed(second).size() == 1);
    }

    @Test
    void twoFormsOfOneAddressDoNotReplaceEachOther() {
        new FixedAddressService(first, "db=5432").update(ACCEPTED);
        await(() -> listed(second).size() == 1);

        new FixedAddressService(second, DB).update(ACCEPTED);

        assertThat(second.held().all()).isEmpty();
    }
}
