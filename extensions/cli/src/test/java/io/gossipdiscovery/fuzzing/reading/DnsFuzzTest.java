package io.gossipdiscovery.fuzzing.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.gossipdiscovery.bridge.internal.dns.DnsAnswers;
import io.gossipdiscovery.bridge.internal.dns.DnsAnswers.Transport;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Each query gets a valid, small answer. An answer gets none, so two servers cannot loop. */
class DnsFuzzTest {
    private static final ListedServices SERVICES = new ListedServices();
    private static final DnsAnswers ANSWERS = new DnsAnswers(SERVICES.context, () -> true);

    @AfterAll
    static void stop() {
        SERVICES.close();
    }

    static Stream<byte[]> samples() {
        return Stream.of("orders.service", "v1.2.a.b.service.dc1", "_orders._tcp", "7f000001.addr")
                .flatMap(name -> Stream.of(query(name, Type.A), query(name, Type.SRV)));
    }

    private static byte[] query(String name, int type) {
        Message query = new Message(1);
        query.addRecord(
                Record.newRecord(Name.fromConstantString(name + ".consul."), type, DClass.IN), Section.QUESTION);
        if (type == Type.SRV) {
            query.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);
        }
        return query.toWire();
    }

    @MethodSource("samples")
    @FuzzTest
    void anyPacketIsAnsweredOrDropped(byte[] packet) throws IOException {
        byte[] answer = ANSWERS.answer(packet, Transport.UDP);

        boolean isReadOnly = packet.length >= 12 && packet[2] >= 0;
        assertThat(answer != null).isEqualTo(isReadOnly);
        if (answer != null) {
            int limit = new Message(answer).getOPT() == null ? 512 : 1232;
            assertThat(answer.length).isLessThanOrEqualTo(limit);
            assertThat(answer).startsWith(Arrays.copyOf(packet, 2));
            assertThat(ANSWERS.answer(answer, Transport.UDP)).isNull();
        }
    }
}
