package io.gossipdiscovery.bridge.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.dns.DnsAnswers.Transport;
import io.gossipdiscovery.bridge.internal.runtime.BackgroundResolver;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.bridge.internal.runtime.Waiting;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Tag("slow")
class DnsAnswersTest {
    private static ServedNode bridge;
    private static DnsAnswers answers;

    @BeforeAll
    static void start() {
        bridge = new ServedNode();
        answers = new DnsAnswers(bridge.context, bridge.isReady::get);
        bridge.register(
                Instance.of("orders", "a", "127.0.0.2", 80).withMetadata(Map.of("tag.0", "V1.2")),
                Instance.of("orders", "b", "127.0.0.2", 81).withMetadata(Map.of("tag.0", "new")),
                Instance.of("orders", "c", "127.0.0.3", 80).withStatus(InstanceStatus.DOWN),
                Instance.of("six.shop", "a", "::1", 80),
                Instance.of("named", "a", "localhost", 80));
        bridge.register(IntStream.range(0, 200)
                .mapToObj(i -> Instance.of("many", "i" + i, "127.0.1." + i, 80))
                .toArray(Instance[]::new));
    }

    @AfterAll
    static void stop() {
        answers.watch().close();
        bridge.close();
    }

    static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN));
    }

    private static Message ask(Message query) throws IOException {
        return new Message(answers.answer(query.toWire(), Transport.UDP));
    }

    private static List<String> data(Message answer, int section) {
        return answer.getSection(section).stream()
                .map(Record::rdataToString)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "orders.service.consul, A, NOERROR, 127.0.0.2",
        "orders.service.dc1.consul, ANY, NOERROR, 127.0.0.2",
        "orders.service.consul, SRV, NOERROR, 1 1 80 7f000002.addr.consul.|1 1 81 7f000002.addr.consul.",
        "v1.2.orders.service.consul, SRV, NOERROR, 1 1 80 7f000002.addr.consul.",
        "_orders._new.service.dc1.consul, SRV, NOERROR, 1 1 81 7f000002.addr.consul.",
        "_orders._tcp.consul, SRV, NOERROR, 1 1 80 7f000002.addr.consul.|1 1 81 7f000002.addr.consul.",
        "_six.shop._tcp.service.consul, SRV, NOERROR, 1 1 80 00000000000000000000000000000001.addr.consul.",
        "six.shop.service.consul, AAAA, NOERROR, 0:0:0:0:0:0:0:1",
        "7f000002.addr.dc1.consul, A, NOERROR, 127.0.0.2",
        "00000000000000000000000000000001.addr.consul, AAAA, NOERROR, 0:0:0:0:0:0:0:1",
        "consul, SOA, NOERROR, ns.consul. hostmaster.consul. 1 3600 600 86400 1",
        "7f000002.addr.consul, AAAA, NOERROR, ''",
        "orders.service.consul, AAAA, NOERROR, ''",
        "orders.service.consul, TXT, NOERROR, ''",
        "dc1.consul, A, NOERROR, ''",
        "orders.service.dc2.consul, A, NXDOMAIN, ''",
        "service.consul, A, NOERROR, ''",
        "addr.dc1.consul, A, NOERROR, ''",
        "_tcp.service.consul, A, NOERROR, ''",
        "shop.service.consul, A, NOERROR, ''",
        "shop._tcp.service.consul, A, NOERROR, ''",
        "2.orders.service.consul, A, NOERROR, ''",
        "none.service.consul, A, NXDOMAIN, ''",
        "old.orders.service.consul, A, NXDOMAIN, ''",
        "orders.service.us.consul, A, NXDOMAIN, ''",
        "7f.addr.consul, A, NXDOMAIN, ''",
        "example.com, A, REFUSED, ''",
        "consul, AXFR, REFUSED, ''"
    })
    void theNamesAreThoseOfConsul(String name, String type, String code, String records) throws IOException {
        Message answer = ask(query(name, Type.value(type)));

        assertThat(Rcode.string(answer.getRcode())).isEqualTo(code);
        assertThat(String.join("|", data(answer, Section.ANSWER))).isEqualTo(records);
        boolean isOurs = !code.equals("REFUSED");
        assertThat(answer.getHeader().getFlag(Flags.AA)).isEqualTo(isOurs);
        assertThat(answer.getHeader().getFlag(Flags.RA)).isFalse();
        assertThat(answer.getSection(Section.AUTHORITY)).hasSize(isOurs && records.isEmpty() ? 1 : 0);
    }

    @Test
    void theCaseOfTheQuestionStays() throws IOException {
        Message answer = ask(query("OrDeRs.SERVICE.cOnSuL", Type.SRV));

        assertThat(answer.getQuestion().getName()).hasToString("OrDeRs.SERVICE.cOnSuL.");
        assertThat(answer.getSection(Section.ANSWER).get(0).getName()).hasToString("OrDeRs.SERVICE.cOnSuL.");
        assertThat(data(answer, Section.ADDITIONAL)).containsExactly("127.0.0.2");
    }

    @ParameterizedTest
    @CsvSource({
        "UDP,0,512,11",
        "UDP,100,512,11",
        "UDP,65535,1232,29",
        "UDP_ON_LOOPBACK,65535,8192,200",
        "TCP,512,65535,200"
    })
    void anAnswerHasAsManyRecordsAsFit(Transport transport, int offered, int maxBytes, int records) throws IOException {
        Message query = query("many.service.consul", Type.SRV);
        if (offered > 0) {
            query.addRecord(new OPTRecord(offered, 0, 0), Section.ADDITIONAL);
        }
        byte[] bytes = answers.answer(query.toWire(), transport);
        Message answer = new Message(bytes);

        assertThat(bytes.length).isLessThanOrEqualTo(maxBytes);
        assertThat(data(answer, Section.ANSWER)).hasSize(records).doesNotHaveDuplicates();
        assertThat(answer.getHeader().getFlag(Flags.TC)).isEqualTo(records < 200);
        assertThat(answer.getOPT() != null).isEqualTo(offered > 0);
    }

    @Test
    void aCutAnswerHasOtherInstancesEachTime() throws IOException {
        Message query = query("many.service.consul", Type.A);

        assertThat(data(ask(query), Section.ANSWER)).hasSize(29).isNotEqualTo(data(ask(query), Section.ANSWER));
    }

    @Test
    void aHostNameFailsUntilItsAddressIsKnown() throws IOException {
        byte[] query = query("named.service.consul", Type.A).toWire();
        CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();
        try (BackgroundResolver resolver = new BackgroundResolver(name -> lookup.join())) {
            DnsAnswers waiting = new DnsAnswers(bridge.context, () -> true, resolver);
            assertThat(new Message(waiting.answer(query, Transport.UDP)).getRcode())
                    .isEqualTo(Rcode.SERVFAIL);

            lookup.complete(List.of(InetAddress.getByName("127.0.0.7")));

            assertThat(awaitAddresses(waiting, query)).containsExactly("127.0.0.7");
        }
    }

    @Test
    void aHostNameIsLookedUp() {
        byte[] query = query("named.service.consul", Type.A).toWire();

        assertThat(awaitAddresses(answers, query)).containsExactly("127.0.0.1");
    }

    private static List<String> awaitAddresses(DnsAnswers from, byte[] query) {
        Message answer = Waiting.await()
                .until(() -> new Message(from.answer(query, Transport.UDP)), it -> it.getRcode() == Rcode.NOERROR);
        return data(answer, Section.ANSWER);
    }

    @Test
    void aBridgeThatIsNotReadyDeniesNoName() throws IOException {
        bridge.isReady.set(false);
        try {
            assertThat(ask(query("none.service.consul", Type.A)).getRcode()).isEqualTo(Rcode.SERVFAIL);
        } finally {
            bridge.isReady.set(true);
        }
    }

    @Test
    void aLaterVersionOfEdnsIsRefused() throws IOException {
        Message query = query("orders.service.consul", Type.A);
        query.addRecord(new OPTRecord(1232, 0, 1), Section.ADDITIONAL);

        assertThat(ask(query).getRcode()).isEqualTo(Rcode.BADVERS);
    }

    @Test
    void whatIsNoQueryIsCountedAndGetsAtMostAHeader() throws IOException {
        long before = bridge.count("dns.invalid");
        byte[] query = query("orders.service.consul", Type.A).toWire();
        Message update = new Message(query);
        update.getHeader().setOpcode(Opcode.UPDATE);

        assertThat(answers.answer(answers.answer(query, Transport.UDP), Transport.UDP))
                .isNull();
        assertThat(answers.answer(Arrays.copyOf(query, 11), Transport.UDP)).isNull();
        assertThat(answers.answer(Arrays.copyOf(query, 20), Transport.UDP)).hasSize(12);
        assertThat(ask(new Message(1)).getRcode()).isEqualTo(Rcode.FORMERR);
        assertThat(ask(update).getRcode()).isEqualTo(Rcode.NOTIMP);
        assertThat(bridge.count("dns.invalid")).isEqualTo(before + 5);
    }
}
