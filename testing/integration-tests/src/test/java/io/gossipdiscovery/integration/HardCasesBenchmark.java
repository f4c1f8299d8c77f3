package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Cases in which a balancer that prefers quick instances loses to round robin, or in which a
 * cautious one loses its gain. Plain Spring Cloud and our starter get the same calls at the same
 * time, and each has its own servers.
 */
class HardCasesBenchmark {
    private static final Duration BEFORE_FAULT = Duration.ofSeconds(20);
    private static final Duration FAULT = Duration.ofSeconds(60);

    /** With 3 instances of 4 workers and 100 ms of work, this is a load of 78 %. */
    private static final double LOADED_CALLS_PER_SECOND = 94;

    enum Case {
        ONE_OF_THREE_HANGS_WITH_A_TIME_LIMITER(
                3, 4, LOADED_CALLS_PER_SECOND, Case::about100Millis, 1),
        ONE_OF_THREE_HANGS_WITH_A_TIMEOUT_OF_900_MS(
                3, 4, LOADED_CALLS_PER_SECOND, Case::about100Millis, 1),
        ONE_OF_TWO_ANSWERS_404(2, 50, 15, random -> random.nextInt(5) == 0 ? 1500 : 20, 1),
        ONE_OF_THREE_ANSWERS_500(0.02),
        ONE_OF_THREE_HANGS(0.02),
        ERRORS_AND_A_SLOW_DATABASE(0.35),
        ERRORS_AND_A_QUOTA(0.15),
        ERRORS_AND_BURSTS(0.15);

        final int instances;
        final int workers;
        final double callsPerSecond;
        final ToDoubleFunction<SplittableRandom> workMillis;

        /** The highest ratio to round robin's avoidable failures. */
        final double maxRatio;

        /** A case in which the healthy instances have ample room. */
        Case(double maxRatio) {
            this(3, 50, 20, Case::about100Millis, maxRatio);
        }

        Case(
                int instances,
                int workers,
                double callsPerSecond,
                ToDoubleFunction<SplittableRandom> workMillis,
                double maxRatio) {
            this.maxRatio = maxRatio;
            this.instances = instances;
            this.workers = workers;
            this.callsPerSecond = callsPerSecond;
            this.workMillis = workMillis;
        }

        Request draw(SplittableRandom random, boolean isDuringFault) {
            double slowness = this == ERRORS_AND_A_SLOW_DATABASE && isDuringFault ? 3 : 1;
            return this == ERRORS_AND_A_QUOTA && random.nextInt(20) == 0
                    ? new Request(429, 0)
                    : new Request(200, Math.round(slowness * workMillis.applyAsDouble(random)));
        }

        /** Returns what the sick instance answers, or 0 if it hangs. */
        int sickStatus() {
            return switch (this) {
                case ONE_OF_THREE_HANGS,
                        ONE_OF_THREE_HANGS_WITH_A_TIME_LIMITER,
                        ONE_OF_THREE_HANGS_WITH_A_TIMEOUT_OF_900_MS ->
                        0;
                case ONE_OF_TWO_ANSWERS_404 -> 404;
                default -> 500;
            };
        }

        private static double about100Millis(SplittableRandom random) {
            return 100 * Math.exp(0.5 * random.nextGaussian() - 0.125);
        }
    }

    /** How a healthy instance answers a call. */
    record Request(int status, long millis) {
        static Request parse(String query) {
            String[] parts = query.split(",");
            return new Request(Integer.parseInt(parts[0]), Long.parseLong(parts[1]));
        }

        String url() {
            return "http://stock/?" + status + "," + millis;
        }
    }

    @ParameterizedTest
    @EnumSource
    void failsNoMoreCallsThanRoundRobin(Case trial) throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Contestant plain = new Contestant(trial, false);
                Contestant ours = new Contestant(trial, true)) {
            SplittableRandom random = new SplittableRandom(Long.getLong("bench.seed", 1));
            int burst = trial == Case.ERRORS_AND_BURSTS ? 40 : 1;
            long start = System.nanoTime();
            for (double due = 0;
                    due < BEFORE_FAULT.plus(FAULT).toNanos();
                    due += random.nextExponential() * burst * 1e9 / trial.callsPerSecond) {
                sleepUntil(start + (long) due);
                boolean isDuringFault = due >= BEFORE_FAULT.toNanos();
                for (int i = 0; i < burst; i++) {
                    Request request = trial.draw(random, isDuringFault);
                    plain.call(request, isDuringFault, threads);
                    ours.call(request, isDuringFault, threads);
                }
            }
            System.out.printf(
                    "%s: avoidable failures: ours %.2f %%, plain Spring Cloud %.1f %%%n",
                    trial, ours.failedPercent(), plain.failedPercent());

            assertThat(ours.failedPercent())
                    .isLessThanOrEqualTo(trial.maxRatio * plain.failedPercent());
        } finally {
            threads.shutdownNow();
        }
    }

    private static void sleepUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    /** A calling application and its servers, of which the first gets the fault. */
    private static final class Contestant implements AutoCloseable {
        private final Applications applications = new Applications();
        private final List<HttpServer> servers = new ArrayList<>();
        private final List<ExecutorService> pools = new ArrayList<>();
        private final List<CompletableFuture<Boolean>> measured = new ArrayList<>();
        private final Predicate<Request> client;
        private volatile boolean hasFault;

        Contestant(Case trial, boolean isOurs) throws IOException {
            List<Instance> instances = new ArrayList<>();
            for (int i = 0; i < trial.instances; i++) {
                instances.add(
                        Instance.of("stock", "stock-" + i, "127.0.0.1", serve(trial, i == 0)));
            }
            ConfigurableApplicationContext caller =
                    ComparedCallers.start(applications, instances, isOurs);
            client =
                    trial == Case.ONE_OF_THREE_HANGS_WITH_A_TIME_LIMITER
                            ? withTimeLimiter(caller)
                            : withTimeout(
                                    caller,
                                    trial == Case.ONE_OF_THREE_HANGS_WITH_A_TIMEOUT_OF_900_MS
                                            ? 900
                                            : 5000);
            SplittableRandom random = new SplittableRandom(0);
            for (int i = 0; i < 30; i++) { // loads the classes
                succeeds(trial.draw(random, false));
            }
        }

        /** Like a servlet, a worker finishes a request although its caller has gone. */
        private int serve(Case trial, boolean isSick) throws IOException {
            ExecutorService workers = Executors.newFixedThreadPool(trial.workers);
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
            server.createContext(
                    "/",
                    exchange -> {
                        if (!isSick || !hasFault) {
                            Request asked = Request.parse(exchange.getRequestURI().getQuery());
                            workers.execute(() -> answer(exchange, asked.status, asked.millis));
                        } else if (trial.sickStatus() != 0) {
                            answer(exchange, trial.sickStatus(), 0);
                        }
                    });
            server.start();
            servers.add(server);
            pools.add(workers);
            return server.getAddress().getPort();
        }

        private static void answer(HttpExchange exchange, int status, long millis) {
            sleepUntil(System.nanoTime() + Duration.ofMillis(millis).toNanos());
            try (exchange) {
                exchange.sendResponseHeaders(status, -1);
            } catch (IOException e) {
                // The caller has stopped waiting.
            }
        }

        /** Cancels the call, as Resilience4j's time limiter does. */
        private static Predicate<Request> withTimeLimiter(ConfigurableApplicationContext caller) {
            WebClient client = caller.getBean(WebClient.Builder.class).build();
            return request ->
                    client.get()
                                    .uri(request.url())
                                    .retrieve()
                                    .toBodilessEntity()
                                    .timeout(Duration.ofSeconds(2))
                                    .block()
                            != null;
        }

        private static Predicate<Request> withTimeout(
                ConfigurableApplicationContext caller, int timeoutMillis) {
            SimpleClientHttpRequestFactory library = new SimpleClientHttpRequestFactory();
            library.setReadTimeout(timeoutMillis);
            RestClient client =
                    caller.getBean(RestClient.Builder.class).requestFactory(library).build();
            return request ->
                    client.get()
                            .uri(request.url())
                            .retrieve()
                            .toBodilessEntity()
                            .getStatusCode()
                            .is2xxSuccessful();
        }

        void call(Request request, boolean isDuringFault, ExecutorService threads) {
            hasFault = isDuringFault;
            CompletableFuture<Boolean> call =
                    CompletableFuture.supplyAsync(() -> succeeds(request), threads);
            if (isDuringFault && request.status == 200) {
                measured.add(call);
            }
        }

        private boolean succeeds(Request request) {
            try {
                return client.test(request);
            } catch (RuntimeException e) {
                return false;
            }
        }

        double failedPercent() {
            return 100.0 * measured.stream().filter(it -> !it.join()).count() / measured.size();
        }

        @Override
        public void close() {
            applications.close();
            servers.forEach(it -> it.stop(0));
            pools.forEach(ExecutorService::shutdownNow);
        }
    }
}
