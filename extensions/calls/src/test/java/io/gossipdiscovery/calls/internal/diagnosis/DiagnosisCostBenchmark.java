package io.gossipdiscovery.calls.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.internal.LocalCalls;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.problems.ProblemTracker;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The cost of judging busy services with 0.5 % errors, 3 % client errors and 0.5 % slow calls.
 *
 * <p>Run it with {@code mvn test -Dtest=DiagnosisCostBenchmark -Dtest.jit=
 * -Dmaven.test.redirectTestOutputToFile=false}.
 */
class DiagnosisCostBenchmark {

    private static final long SECOND = 1_000_000_000L;
    private static final long END = CallSeries.SECONDS * SECOND;
    private static final int ROUNDS = 21;

    private final Random random = new Random(1);

    @Test
    void theEventLoopJudges500Services() {
        List<ServiceCalls<?>> balancers = busyServices(0, 500, 500);
        report(
                "Judging 500 services",
                () -> assertThat(new ProblemTracker(balancers).update(CatalogSnapshot.empty(), List.of(), END))
                        .isEmpty());
    }

    /** Each of the 50 applications calls ten others. */
    @Test
    void aPageSurveys1000Members() {
        List<Member> members = IntStream.range(0, 1000)
                .mapToObj(DiagnosisCostBenchmark::member)
                .toList();
        Supplier<CallSurvey> surveys =
                () -> new CallSurvey(members, CatalogSnapshot.empty(), any -> false, Instant.ofEpochSecond(9000));
        Map<Member, byte[]> answers = new LinkedHashMap<>();
        for (Member it : surveys.get().toAsk()) {
            LocalCalls calls = new LocalCalls(busyServices(members.indexOf(it) + 1, 10, 50));
            for (long now = 0; now < END; now += SECOND / 100) {
                CallWindow served = calls.served().window();
                served.stopTiming(served.startTiming(now), latency());
                served.addServed(status(), now);
            }
            answers.put(it, calls.answer(1, END));
        }
        System.out.printf(
                "%d answers, %,d bytes%n",
                answers.size(),
                answers.values().stream().mapToInt(it -> it.length).sum());
        report("One survey", () -> {
            CallSurvey survey = surveys.get();
            answers.forEach(survey::addResponse);
            assertThat(survey.evaluate().problems()).isEmpty();
        });
    }

    private static Member member(int number) {
        NodeId id = new NodeId(Address.v4(0x0a000001 + number, 7946), number + 1);
        Instance instance = Instance.of(
                "service-" + number % 50, "id-" + number, id.address().host(), 80);
        return new Member(
                id, MemberStatus.ALIVE, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(instance))));
    }

    private List<ServiceCalls<?>> busyServices(int first, int count, int names) {
        List<PriorityBalancer<String>> all = IntStream.range(first, first + count)
                .mapToObj(number -> new PriorityBalancer<String>(
                        "service-" + number % names,
                        it -> new Target(it, 80),
                        () -> 0.5,
                        new Rules(true, true, true, Duration.ZERO)))
                .toList();
        for (long now = 0; now < END; now += SECOND / 10) {
            for (PriorityBalancer<String> it : all) {
                it.start("a", now - latency()).end(Outcome.ofHttpStatus(status()), now);
            }
        }
        return all.stream()
                .<ServiceCalls<?>>map(it -> new NamedBalancer(it).attach())
                .toList();
    }

    private long latency() {
        return random.nextInt(200) == 0 ? 2 * SECOND : (long) (20e6 * Math.exp(0.5 * random.nextGaussian()));
    }

    private int status() {
        return random.nextInt(200) == 0 ? 500 : random.nextInt(100) < 3 ? 404 : 200;
    }

    private static void report(String name, Runnable work) {
        long[] nanos = new long[ROUNDS];
        for (int i = 0; i < 3 * ROUNDS; i++) {
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            work.run();
            nanos[i % ROUNDS] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
        }
        Arrays.sort(nanos);
        System.out.printf("%s: %.1f ms of CPU time%n", name, nanos[ROUNDS / 2] / 1e6);
    }
}
