package io.gossipdiscovery.cli.flood;

import static io.gossipdiscovery.cli.flood.AgentProcess.GOOD_TOKEN;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.cli.flood.AgentProcess.Port;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;

import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A well-behaved user of each port: a client with a token, a member of the cluster and a linked
 * site.
 */
final class Witness implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final AgentProcess agent;
    private final RunningNode member;
    private final RunningNode otherSite =
            RunningNode.start(NodeConfig.local().cluster("eu").bind("127.0.0.1", 0));
    private final LinkNode link;
    private int rounds;

    Witness(AgentProcess agent, RunningNode member) {
        this.agent = agent;
        this.member = member;
        Map<String, String> toUs =
                Map.of(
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
     * Registers an instance, finds it in every way, and removes it again. Each request must
     * succeed.
     */
    void useAllPorts() throws IOException {
        String id = AgentProcess.host(++rounds) + ":orders:8080";
        assertThat(agent.register(GOOD_TOKEN, "orders", rounds, Map.of())).isEqualTo(204);
        awaitListed(member, "orders", id);
        awaitListed(otherSite, "orders--us", id);
        assertThat(ask(Port.EUREKA, "GET /eureka/apps/orders/" + id)).contains(id);
        assertThat(ask(Port.CONSUL, "GET /v1/health/service/orders")).contains(id);
        assertThat(ask(Port.PROMETHEUS, "GET /health")).contains("UP");
        SimpleResolver resolver = new SimpleResolver(agent.address(Port.DNS));
        resolver.setTCP(true);
        resolver.setTimeout(LIMIT);
        assertThat(resolver.send(dnsQuery("orders")).getSection(Section.ANSWER)).isNotEmpty();
        ask(Port.EUREKA, "PUT /eureka/apps/orders/" + id);
        ask(Port.EUREKA, "DELETE /eureka/apps/orders/" + id);
    }

    static Message dnsQuery(String service) {
        return Message.newQuery(
                Record.newRecord(
                        Name.fromConstantString(service + ".service.consul."),
                        Type.SRV,
                        DClass.IN));
    }

    private String ask(Port port, String request) throws IOException {
        AgentProcess.Answer answer = agent.send(port, GOOD_TOKEN, request, "");
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.text();
    }

    private static void awaitListed(RunningNode node, String service, String id) {
        await(service)
                .atMost(LIMIT)
                .until(
                        () ->
                                node.select(service).instances().stream()
                                        .anyMatch(it -> it.id().equals(id)));
    }

    @Override
    public void close() {
        link.close();
        otherSite.close();
    }
}
