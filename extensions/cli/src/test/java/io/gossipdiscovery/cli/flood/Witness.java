package io.gossipdiscovery.cli.flood;

import static io.gossipdiscovery.cli.flood.AgentProcess.GOOD_TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.cli.flood.AgentProcess.Port;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * A well-behaved user of each port: a client with a token, a member of the cluster, a site that
 * imports and a site that exports.
 */
final class Witness implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final AgentProcess agent;
    private final RunningNode member;
    private final RunningNode exporter;
    private final RunningNode otherSite =
            RunningNode.start(NodeConfig.local().cluster("eu").bind("127.0.0.1", 0));
    private final LinkNode link;
    private int rounds;

    Witness(AgentProcess agent, RunningNode member, ExportingSite ledgerSite) {
        this.agent = agent;
        this.member = member;
        exporter = ledgerSite.node;
        Map<String, String> toUs = Map.of(
                "site",
                "us",
                "key-file",
                agent.linkKey.toString(),
                "import",
                "orders",
                "url",
                "http://127.0.0.1:" + agent.address(Port.LINK).getPort());
        link = LinkNode.start(otherSite, SiteSettings.parse(Map.of("name", "eu"), List.of(toUs)));
    }

    /**
     * Registers a local and a remote instance, finds them in every way, and removes them again.
     * Each request must succeed.
     */
    void useAllPorts() throws IOException {
        String id = "round-" + ++rounds;
        Instance orders = Instance.of("orders", id, "10.3.0.1", rounds);
        Instance ledger = Instance.of("ledger", id, "10.4.0.1", rounds);
        member.register(orders);
        exporter.register(ledger);
        awaitListed(member, "ledger--" + exporter.cluster(), id);
        awaitListed(otherSite, "orders--us", id);
        assertThat(ask(Port.CONSUL, "GET /v1/health/service/orders")).contains(id);
        assertThat(ask(Port.PROMETHEUS, "GET /health")).contains("UP");
        SimpleResolver resolver = new SimpleResolver(agent.address(Port.DNS));
        resolver.setTCP(true);
        resolver.setTimeout(LIMIT);
        assertThat(resolver.send(dnsQuery("orders")).getSection(Section.ANSWER)).isNotEmpty();
        member.deregister(orders);
        exporter.deregister(ledger);
    }

    static Message dnsQuery(String service) {
        return Message.newQuery(
                Record.newRecord(Name.fromConstantString(service + ".service.consul."), Type.SRV, DClass.IN));
    }

    private String ask(Port port, String request) throws IOException {
        AgentProcess.Answer answer = agent.send(port, GOOD_TOKEN, request);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.text();
    }

    private static void awaitListed(RunningNode node, String service, String id) {
        await(service)
                .atMost(LIMIT)
                .until(() -> node.select(service).instances().stream()
                        .anyMatch(it -> it.id().equals(id)));
    }

    @Override
    public void close() {
        link.close();
        otherSite.close();
    }
}
