package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** What a stand-in answers to a survey: it has served requests and called five services for a quarter of an hour. */
final class CallReports {
    private static final int CALLEES = 5;
    private static final CallSeries SERIES = series();

    private CallReports() {}

    static byte[] of(String application) {
        List<CallReport.Callee> callees = IntStream.range(0, CALLEES)
                .mapToObj(it -> new CallReport.Callee("service-" + it, SERIES, 0, Symptom.ERROR))
                .toList();
        CallReport report = new CallReport(application, callees, SERIES, List.of(), false, List.of());
        return Codec.toBytes(Limits.PAYLOAD_BYTES, report::readOrWrite);
    }

    private static CallSeries series() {
        CallWindow window = new CallWindow();
        for (int second = 0; second < CallSeries.SECONDS; second++) {
            long now = TimeUnit.SECONDS.toNanos(second);
            window.stopTiming(window.startTiming(now), TimeUnit.MILLISECONDS.toNanos(5 + second % 50));
            window.addServed(200, now);
        }
        return window.series(1, TimeUnit.SECONDS.toNanos(CallSeries.SECONDS));
    }
}
