package io.gossipdiscovery.calls.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Callee;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Fault;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalCallsTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<ServiceCalls<?>> balancers = new ArrayList<>();
    private final LocalCalls calls = new LocalCalls(balancers);

    private long now;

    @Test
    void aBalancerThatHasMadeNoCallIsNotReported() {
        add("stock", "a").pick(List.of(), now);

        assertThat(report().services()).isEmpty();
    }

    @Test
    void theLastCallOutlivesTheFiguresAndTheBalancer() {
        call(add("stock", "a"), "a", Outcome.SUCCESS, 3);
        assertThat(report().services())
                .map(it -> sum(it).calls(), it -> sum(it).quantileMillis(1))
                .containsExactly(tuple(3L, 1000L));

        calls.keep((NamedBalancer) balancers.remove(0).findings(), now);
        add("stock", "a");
        calls.keep((NamedBalancer) balancers.remove(0).findings(), now);
        now += Duration.ofDays(2).toNanos();

        assertThat(report().services())
                .map(Callee::series, Callee::idleMillis)
                .containsExactly(tuple(CallSeries.EMPTY, Duration.ofDays(2).toMillis()));
    }

    @Test
    void errorsAreAFailureButStatus404IsNot() {
        PriorityBalancer<String> stock = add("stock", "a");
        PriorityBalancer<String> cart = add("cart", "b");
        for (int i = 0; i < 20; i++) {
            call(cart, "b", Outcome.CLIENT_ERROR, 1);
            call(stock, "a", Outcome.ERROR, 1);
        }

        assertThat(report().services())
                .map(Callee::service, it -> sum(it).errors(), it -> sum(it).clientErrors())
                .containsExactly(tuple("stock", 20L, 0L), tuple("cart", 0L, 20L));
    }

    @Test
    void aShortTimeoutIsAnErrorButAnEarlyCancellationIsNot() {
        PriorityBalancer<String> stock = add("stock", "a");
        call(stock, "a", Outcome.SUCCESS, 10);

        stock.start("a", now).end(Outcome.CANCELLED, now + SECOND / 10);
        assertThat(sum(report().services().get(0)).errors()).isZero();
        stock.start("a", now).end(Outcome.TIMEOUT, now + SECOND / 10);
        assertThat(sum(report().services().get(0)).errors()).isOne();
    }

    @Test
    void anEjectionIsReportedOnceASecondFailureHasConfirmedItAndWhileCallsGoOn() {
        PriorityBalancer<String> stock = add("stock", "a", "b");
        stock.start("a", now).end(ConnectionFailure.REFUSED, now);
        assertThat(report().services().get(0).faults()).isEmpty();

        stock.start("a", ++now).end(ConnectionFailure.REFUSED, now);
        assertThat(report().services().get(0).faults()).containsExactly(new Fault("a", 80, InstanceFault.REFUSED));

        now += 30 * SECOND;
        assertThat(report().services().get(0).faults()).isEmpty();
    }

    @Test
    void anOutlierIsReportedUntilItRecovers() {
        PriorityBalancer<String> stock = add("stock", "a", "b");
        for (int i = 0; i < 100; i++) {
            call(stock, "a", i % 3 == 0 ? Outcome.SUCCESS : Outcome.ERROR, 1);
            call(stock, "b", Outcome.SUCCESS, 1);
        }
        assertThat(report().services().get(0).faults())
                .containsExactly(new Fault("a", 80, InstanceFault.FAILING_OUTLIER));

        call(stock, "a", Outcome.SUCCESS, 200);
        assertThat(report().services().get(0).faults()).isEmpty();
    }

    @Test
    void aReportFitsIntoAResponseAndKeepsTheServicesWithErrors() {
        List<PriorityBalancer<String>> all = IntStream.range(0, 70)
                .mapToObj(it -> add("%0128d".formatted(it), "a"))
                .toList();
        for (int second = 0; second < CallSeries.SECONDS; second++, now += SECOND) {
            for (int bin = 0; bin < CallCounts.BINS; bin++) {
                long start = now - (1_000_000L << bin);
                all.forEach(it -> it.start("a", start).end(Outcome.CLIENT_ERROR, now));
            }
        }
        add("x".repeat(5000)).countNoInstance(now);
        add("line\nbreak").countNoInstance(now);
        add("stock").countNoInstance(now - 5 * SECOND);

        assertThat(calls.answer(0, now).length).isBetween(60_000, Limits.PAYLOAD_BYTES);
        assertThat(report().isTruncated()).isTrue();
        assertThat(report().services())
                .map(Callee::service)
                .hasSizeLessThan(CallReport.MAX_SERVICES)
                .startsWith("stock");
    }

    @Test
    void uncountedServicesAreReportedWithinTheLimitAndTheActiveOnesFirst() {
        List<ServiceCalls<?>> callers = new ArrayList<>(List.of(PlainCaller.of("line\nbreak", true)));
        IntStream.range(0, 100).forEach(it -> callers.add(PlainCaller.of("s" + it, it == 99)));

        CallReport report =
                CallReport.decode(new LocalCalls(callers).answer(0, now)).orElseThrow();

        assertThat(report.uncounted()).hasSize(CallReport.MAX_SERVICES).startsWith("s99", "s0");
        assertThat(report.services()).isEmpty();
        assertThat(report.isTruncated()).isTrue();
    }

    private static CallCounts sum(Callee callee) {
        return callee.series().between(0, CallSeries.SECONDS);
    }

    @Test
    void changedBytesAreRefusedOrGiveAReportWithinTheLimits() {
        call(add("stock", "a"), "a", Outcome.ERROR, 30);
        byte[] valid = calls.answer(0, now);
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = valid.clone();
            random.ints(random.nextInt(1, 4), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());

            assertThat(CallReport.decode(bytes).stream().flatMap(it -> it.services().stream()))
                    .as(HexFormat.of().formatHex(bytes))
                    .allMatch(it -> TextSanitizer.isPrintable(it.service()) && sum(it).errors() <= sum(it).calls());
        }
    }

    private PriorityBalancer<String> add(String service, String... hosts) {
        PriorityBalancer<String> balancer = new PriorityBalancer<>(
                service,
                host -> new Target(host, 80),
                () -> 0.5,
                new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
        balancer.update(
                Stream.of(hosts).map(it -> Candidate.of(it, Priority.HEALTHY)).toList(), now);
        balancers.add(new NamedBalancer(balancer).attach());
        return balancer;
    }

    /** Each call takes a second. */
    private void call(PriorityBalancer<String> balancer, String host, Outcome outcome, int count) {
        for (int i = 0; i < count; i++) {
            balancer.start(host, now).end(outcome, now += SECOND);
        }
    }

    private CallReport report() {
        return CallReport.decode(calls.answer(0, now)).orElseThrow();
    }
}
