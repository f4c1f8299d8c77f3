package io.gossipdiscovery.bridge.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.bridge.internal.runtime.TwoSites;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Tag("slow")
class DnsSitesTest {
    private final ServedNode bridge = TwoSites.start();
    private final DnsAnswers answers = new DnsAnswers(bridge.context, () -> true);

    @AfterEach
    void close() {
        answers.watch().close();
        bridge.close();
    }

    @Test
    void aNameOrADatacenterChoosesTheSite() throws IOException {
        for (String here : List.of(
                "orders.service",
                "orders.service.eu",
                "orders.service.dc1",
                "orders--eu.service",
                "web.orders.service.eu")) {
            assertThat(ask(here, Type.A)).as(here).containsExactly("127.0.0.2");
        }
        for (String there : List.of("orders.service.us", "orders--us.service", "_orders._tcp.us")) {
            assertThat(ask(there, Type.A)).as(there).containsExactly("127.0.1.1");
        }
        for (String none :
                List.of("ledger.service", "orders.service.ap", "ledger--us.service.eu", "theirs.orders.service.us")) {
            assertThat(ask(none, Type.A)).as(none).containsExactly("NXDOMAIN");
        }
        assertThat(ask("service.us", Type.A)).isEmpty();
    }

    @Test
    void onlyNamesWithoutASiteFailover() throws IOException {
        assertThat(ask("web.orders.service", Type.A)).containsExactly("127.0.0.2");

        TwoSites.endOrdersHere(bridge);

        assertThat(ask("orders.service", Type.A)).containsExactly("127.0.1.1");
        assertThat(ask("web.orders.service", Type.A)).containsExactly("127.0.1.1");
        assertThat(ask("orders.service.eu", Type.A)).containsExactly("NXDOMAIN");
        assertThat(ask("orders--eu.service", Type.A)).containsExactly("NXDOMAIN");
    }

    private List<String> ask(String name, int type) throws IOException {
        byte[] query = DnsAnswersTest.query(name + ".consul", type).toWire();
        Message answer = new Message(answers.answer(query, DnsAnswers.Transport.UDP));
        return answer.getRcode() != Rcode.NOERROR
                ? List.of(Rcode.string(answer.getRcode()))
                : answer.getSection(Section.ANSWER).stream()
                        .map(it -> it.rdataToString())
                        .sorted()
                        .toList();
    }
}
