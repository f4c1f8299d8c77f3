package io.gossipdiscovery.cli.flood;

import static io.gossipdiscovery.cli.flood.AgentProcess.GOOD_TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.cli.flood.AgentProcess.Port;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.time.Duration;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * A well-behaved user of each port: a client with a token, and a member of the cluster.
 */
final class Witness {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final AgentProcess agent;
    private final Node member;
    private int rounds;

    Witness(AgentProcess agent, Node member) {
        this.agent = agent;
        this.member = member;
    }

    /**
     * Registers an instance, finds it in every way, and removes it again.
     * Each request must succeed.
     */
    void useAllPorts() throws IOException {
        String id = "round-" + ++rounds;
        Instance orders = Instance.of("orders", id, "127.3.0.1", rounds);
        member.register(orders);
        await(id)
                .atMost(LIMIT)
                .until(() -> ask(Port.CONSUL, "GET /v1/health/service/orders").contains(id));
        assertThat(ask(Port.PROMETHEUS, "GET /health")).contains("UP");
        SimpleResolver resolver = new SimpleResolver(agent.address(Port.DNS));
        resolver.setTCP(true);
        resolver.setTimeout(LIMIT);
        assertThat(resolver.send(dnsQuery("orders")).getSection(Section.ANSWER)).isNotEmpty();
        member.deregister(orders);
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
}
