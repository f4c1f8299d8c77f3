package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.calls.AppReport.Call;
import io.gossipdiscovery.bench.report.Durations;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The calls during a measurement. */
record CallResults(List<Call> calls) {
    long failed() {
        return calls.stream().filter(call -> !call.isOk()).count();
    }

    @Override
    public String toString() {
        Map<String, Long> reasons = calls.stream()
                .filter(call -> !call.isOk())
                .collect(Collectors.groupingBy(Call::detail, TreeMap::new, Collectors.counting()));
        Durations times = new Durations();
        calls.forEach(call -> times.add(call.end() - call.due()));
        return String.format(Locale.ROOT, "%d of %d calls %s, duration: %s", failed(), calls.size(), reasons, times);
    }
}
