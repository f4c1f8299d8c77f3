package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.model.Instance;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

/** The time and the memory of one load-balanced call of a {@code RestClient} without a network. */
class CallCostBenchmark {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int ROUNDS = 15;
    private static final int CALLS_PER_ROUND = 10_000;
    private static final double MAX_RATIO = 1.5;
    private static final double MAX_RATIO_TO_PLAIN = 2;

    /** The averages of one call. */
    private record Cost(double micros, double kilobytes) {
        @Override
        public String toString() {
            return "%.1f µs, %.1f kB".formatted(micros, kilobytes);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, default, OK",
        "true, default, OK",
        "true, zone-preference, OK",
        "true, default, INTERNAL_SERVER_ERROR"
    })
    void aThousandInstancesCostNoMoreThanThree(boolean isReactive, String mode, HttpStatus status) {
        String[] settings = {
            Applications.LOAD_BALANCER,
            "spring.cloud.discovery.reactive.enabled=" + isReactive,
            "spring.cloud.loadbalancer.configurations=" + mode,
            "spring.cloud.loadbalancer.zone=a"
        };
        try (Applications first = new Applications();
                Applications second = new Applications();
                Applications third = new Applications();
                Applications fourth = new Applications();
                Applications fifth = new Applications()) {
            List<RestClient> clients = List.of(
                    client(ComparedCallers.start(first, instances(3), true, settings), status),
                    client(ComparedCallers.start(second, instances(1000), true, settings), status),
                    client(ComparedCallers.start(third, instances(1000), false, settings), status));
            List<Cost> costs = medians(clients);
            // The JIT is warm by now, so these two differ only in the number of instances.
            Cost firstOfFew = firstCalls(client(ComparedCallers.start(fourth, instances(3), true, settings), status));
            Cost firstOfMany =
                    firstCalls(client(ComparedCallers.start(fifth, instances(1000), true, settings), status));
            System.out.printf(
                    "reactive %s, %s, status %d: 3 instances %s; 1,000 instances %s; plain Spring Cloud with 1,000 %s; calls 2 to 201: %s and %s%n",
                    isReactive,
                    mode,
                    status.value(),
                    costs.get(0),
                    costs.get(1),
                    costs.get(2),
                    firstOfFew,
                    firstOfMany);

            assertThat(costs.get(1).micros / costs.get(0).micros).isLessThan(MAX_RATIO);
            assertThat(costs.get(1).kilobytes / costs.get(0).kilobytes).isLessThan(MAX_RATIO);
            assertThat(firstOfMany.kilobytes / firstOfFew.kilobytes).isLessThan(MAX_RATIO);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void weightsCostLittleMoreThanWithPlainSpringCloud(boolean isReactive) {
        String[] settings = {
            Applications.LOAD_BALANCER,
            "spring.cloud.discovery.reactive.enabled=" + isReactive,
            "spring.cloud.loadbalancer.configurations=weighted"
        };
        List<Instance> weighted = instances(30).stream()
                .map(it -> it.withMetadata("weight", String.valueOf(100 - it.port() % 7)))
                .toList();
        try (Applications first = new Applications();
                Applications second = new Applications()) {
            List<Cost> costs = medians(List.of(
                    client(ComparedCallers.start(first, weighted, true, settings), HttpStatus.OK),
                    client(ComparedCallers.start(second, weighted, false, settings), HttpStatus.OK)));

            System.out.printf(
                    "reactive %s, 30 weighted instances: %s; plain Spring Cloud %s%n",
                    isReactive, costs.get(0), costs.get(1));
            assertThat(costs.get(0).kilobytes / costs.get(1).kilobytes).isLessThan(3);
        }
    }

    /** Measures elapsed time, which includes the time that threads wait for the balancer's lock. */
    @ParameterizedTest
    @CsvSource({
        "false, 1, false, 5",
        "false, 64, false, 5",
        "true, 1, false, 5",
        "true, 64, false, 5",
        "false, 1, false, 1000",
        "false, 64, false, 1000",
        "true, 1, false, 1000",
        "true, 64, false, 1000",
        "false, 1, true, 5",
        "false, 64, true, 5",
        "true, 1, true, 5",
        "true, 64, true, 5"
    })
    void aCallCostsLittleMoreThanWithPlainSpringCloud(
            boolean isReactive, int threads, boolean hasLoadBalancer, int count) throws Exception {
        String setting = "spring.cloud.discovery.reactive.enabled=" + isReactive;
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try (Applications first = new Applications();
                Applications second = new Applications()) {
            RestClient ours = client(
                    ComparedCallers.start(
                            first,
                            instances(count),
                            true,
                            setting,
                            "gossip.discovery.load-balancer.enabled=" + hasLoadBalancer),
                    HttpStatus.OK);
            RestClient plain = client(ComparedCallers.start(second, instances(count), false, setting), HttpStatus.OK);
            List<Double> ratios = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                ratios.add(elapsed(ours, pool, threads) / elapsed(plain, pool, threads));
            }
            Collections.sort(ratios);
            double median = ratios.get(ROUNDS / 2);
            System.out.printf(
                    "our load balancer %s, reactive %s, %d threads, %d instances: %.2f times plain Spring Cloud%n",
                    hasLoadBalancer, isReactive, threads, count, median);

            assertThat(median).isLessThan(MAX_RATIO_TO_PLAIN);
        } finally {
            pool.shutdownNow();
        }
    }

    private static double elapsed(RestClient client, ExecutorService pool, int threads) throws Exception {
        Callable<Cost> calls = () -> measure(client, 5 * CALLS_PER_ROUND / threads);
        long start = System.nanoTime();
        for (Future<Cost> it : pool.invokeAll(Collections.nCopies(threads, calls))) {
            it.get();
        }
        return System.nanoTime() - start;
    }

    /** The clients alternate, so that a busy machine slows all of them down. */
    private static List<Cost> medians(List<RestClient> clients) {
        List<List<Cost>> rounds =
                clients.stream().<List<Cost>>map(it -> new ArrayList<>()).toList();
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < clients.size(); i++) {
                rounds.get(i).add(measure(clients.get(i), CALLS_PER_ROUND));
            }
        }
        rounds.forEach(it -> it.sort(Comparator.comparingDouble(Cost::micros)));
        return rounds.stream().map(it -> it.get(ROUNDS / 2)).toList();
    }

    /** Leaves out the very first call, in which Spring creates the context for the service. */
    private static Cost firstCalls(RestClient client) {
        measure(client, 1);
        return measure(client, 200);
    }

    private static Cost measure(RestClient client, int calls) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        for (int i = 0; i < calls; i++) {
            client.get().uri("http://stock/").exchange((request, response) -> response.getStatusCode());
        }
        return new Cost(
                (THREADS.getCurrentThreadCpuTime() - nanos) / 1e3 / calls,
                (THREADS.getCurrentThreadAllocatedBytes() - bytes) / 1e3 / calls);
    }

    private static RestClient client(ConfigurableApplicationContext caller, HttpStatus status) {
        return caller.getBean(RestClient.Builder.class)
                .requestFactory((uri, method) -> {
                    MockClientHttpRequest request = new MockClientHttpRequest(method, uri);
                    request.setResponse(new MockClientHttpResponse(new byte[0], status));
                    return request;
                })
                .build();
    }

    private static List<Instance> instances(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Instance.of("stock", "stock-" + i, "127.0.0.1", 1000 + i)
                        .withMetadata(Map.of("zone", i % 3 == 2 ? "b" : "a")))
                .toList();
    }
}
