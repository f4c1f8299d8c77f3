package io.gossipdiscovery.calls.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bytes in which a node reports its calls. */
class CallReportTest {
    private static final String NEW_FIELD = "ff0203";

    @Test
    void theCallsResponseHasAStableAndExtensibleWireFormat() {
        CallWindow window = new CallWindow();
        window.stopTiming(window.startTiming(0), 1_000_000);
        IntStream.of(302, 404, 429, 500).forEach(it -> window.addServed(it, 0));
        var failures = new ServedRequests.RecentFailures(new ServedRequests.Failure("G", "/", 500, "E"), List.of(9));
        CallReport.Fault fault = new CallReport.Fault("h", 80, InstanceFault.REFUSED);
        CallReport.Callee callee =
                new CallReport.Callee("s", CallSeries.EMPTY, 6, Symptom.TIMEOUT, true, List.of(fault), true);

        assertFormat(
                new CallReport(
                        "a", List.of(callee), window.series(0, 10_000_000_000L), List.of(failures), true, List.of("u")),
                more -> "016101"
                        + group("01730000" + "0601" + "01" + "01" + group("0168005002" + more) + "01" + more)
                        + "010a05"
                        + "5f040102010101"
                        + "01"
                        + "01"
                        + group("0147012ff40301450109" + more) + "01" + "010175"
                        + more);
    }

    /** Checks an answer's bytes, which a function returns with further fields in each group. */
    private static void assertFormat(CallReport answer, UnaryOperator<String> hex) {
        byte[] today = bytes(hex.apply(""));
        assertThat(Codec.toBytes(Limits.PAYLOAD_BYTES, answer::readOrWrite)).isEqualTo(today);
        assertThat(CallReport.decode(today)).contains(answer);
        assertThat(CallReport.decode(bytes(hex.apply(NEW_FIELD)))).contains(answer);
        assertThat(CallReport.decode(Arrays.copyOf(today, today.length - 1))).isEmpty();
    }

    private static String group(String fields) {
        int length = fields.length() / 2;
        String varint =
                length < 128 ? "%02x".formatted(length) : "%02x%02x".formatted(128 + length % 128, length / 128);
        return varint + fields;
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }
}
