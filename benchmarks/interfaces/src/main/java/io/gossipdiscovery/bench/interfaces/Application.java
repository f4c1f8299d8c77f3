package io.gossipdiscovery.bench.interfaces;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

/**
 * The measured Spring Boot application. It reads commands from its standard input, and answers each with a line of
 * numbers. CPU time is that of Java threads, and so excludes the compiler and the garbage collector.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Application {
    static final String ANSWER = "answer ";
    static final int PORT = 8000;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final CompilationMXBean COMPILER = ManagementFactory.getCompilationMXBean();
    private static final long ROUND_NANOS = 100_000_000;
    private static final int QUIET_ROUNDS = 5;
    private static final int MAX_ROUNDS = 40;

    /** The totals of each thread, which remain when the thread has ended. */
    private static final Map<Long, Cost> usage = new HashMap<>();

    /** Keeps the compiler from removing an operation. */
    static volatile @Nullable Object result;

    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder balanced(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder()).requestFactory((uri, method) -> {
            MockClientHttpRequest request = new MockClientHttpRequest(method, uri);
            request.setResponse(new MockClientHttpResponse(new byte[0], HttpStatus.OK));
            return request;
        });
    }

    /** Sends its requests over loopback, whereas those of {@link #balanced} never leave the process. */
    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder real(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    public static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments);
        Map<String, Supplier<?>> operations = new HashMap<>();
        Function<String, Supplier<?>> named = it -> operations.computeIfAbsent(it, name -> operation(context, name));
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ", -1);
            Cost answer = switch (words[0]) {
                case "usage" -> usage();
                case "own" -> ownUsage();
                case "heap" -> new Cost(0, heap());
                case "count" -> new Cost(0, count(context.getBean(DiscoveryClient.class)));
                case "fastest" -> fastest(named.apply(words[1]));
                case "paced" -> paced(named.apply(words[1]), Integer.parseInt(words[2]), Duration.parse(words[3]));
                default -> throw new IllegalArgumentException(line);
            };
            System.out.println(ANSWER + answer.nanos() + " " + answer.bytes());
        }
        context.close();
        System.exit(0);
    }

    private static Supplier<?> operation(ConfigurableApplicationContext context, String name) {
        DiscoveryClient client = context.getBean(DiscoveryClient.class);
        ReactiveDiscoveryClient reactive = context.getBean(ReactiveDiscoveryClient.class);
        return switch (name) {
            case "getInstances" -> () -> List.copyOf(client.getInstances(Shape.CALLED));
            case "getServices" -> client::getServices;
            case "reactive-getInstances" ->
                () -> reactive.getInstances(Shape.CALLED).collectList().block();
            case "reactive-getServices" ->
                () -> reactive.getServices().collectList().block();
            case "call" ->
                call(context.getBean("balanced", RestClient.Builder.class).build());
            case "real-call" ->
                call(context.getBean("real", RestClient.Builder.class).build());
            case "grpc" -> Echo.client(context.getBean(GossipNode.class).discovery());
            case "event" ->
                () -> {
                    context.getBean(GossipEvents.class).publish(new Notice("price"));
                    return name;
                };
            case "query" -> () -> query(context);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static Supplier<?> call(RestClient rest) {
        return () -> rest.get().uri("http://" + Shape.CALLED + "/").retrieve().toBodilessEntity();
    }

    /** The event and the query that the application sends. */
    record Notice(String text) {}

    private static Object query(ConfigurableApplicationContext context) {
        List<NodeId> missing = context.getBean(GossipEvents.class)
                .query(new Notice("price"), Notice.class, Duration.ofSeconds(5))
                .join()
                .missing();
        if (!missing.isEmpty()) {
            System.out.println(missing.size() + " members did not answer a query");
        }
        return missing;
    }

    private static int count(DiscoveryClient client) {
        return client.getServices().stream()
                .mapToInt(it -> client.getInstances(it).size())
                .sum();
    }

    /** Repeats rounds until the compiler is quiet. The fastest counts, because other processes only slow a round down. */
    private static Cost fastest(Supplier<?> operation) {
        result = operation.get();
        List<Cost> rounds = new ArrayList<>();
        for (int quiet = 0; quiet < QUIET_ROUNDS && rounds.size() < MAX_ROUNDS; ) {
            long compiled = COMPILER.getTotalCompilationTime();
            Cost before = ownUsage();
            // A round lasts for CPU time, so that it warms up as much on a busy machine, unless the operation mostly
            // waits.
            long cpuEnd = THREADS.getCurrentThreadCpuTime() + ROUND_NANOS;
            long end = System.nanoTime() + 5 * ROUND_NANOS;
            long count = 0;
            for (long batch = 1;
                    THREADS.getCurrentThreadCpuTime() < cpuEnd && System.nanoTime() < end;
                    batch = count / 2 + 1) {
                for (long i = 0; i < batch; i++, count++) {
                    result = operation.get();
                }
            }
            rounds.add(ownUsage().minus(before).per((double) count));
            quiet = COMPILER.getTotalCompilationTime() - compiled < 10 ? quiet + 1 : 0;
        }
        return Collections.min(rounds, Comparator.comparingDouble(Cost::nanos));
    }

    /** Returns the mean cost for the calling thread, whose caches are cold after each pause. */
    private static Cost paced(Supplier<?> operation, int count, Duration pause) {
        Cost sum = Cost.NONE;
        for (int i = 0; i < count; i++) {
            Cost before = ownUsage();
            result = operation.get();
            sum = sum.plus(ownUsage().minus(before));
            LockSupport.parkNanos(pause.toNanos());
        }
        return sum.per(count);
    }

    private static Cost ownUsage() {
        return new Cost(THREADS.getCurrentThreadCpuTime(), THREADS.getCurrentThreadAllocatedBytes());
    }

    /** Leaves out the current thread, which does the measuring. */
    private static Cost usage() {
        for (long id : THREADS.getAllThreadIds()) {
            Cost cost = new Cost(THREADS.getThreadCpuTime(id), THREADS.getThreadAllocatedBytes(id));
            if (id != Thread.currentThread().getId() && cost.nanos() >= 0 && cost.bytes() >= 0) {
                usage.put(id, cost);
            }
        }
        return usage.values().stream().reduce(Cost.NONE, Cost::plus);
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(it -> it.getCollectionUsage() != null)
                .mapToLong(it -> it.getCollectionUsage().getUsed())
                .sum();
    }
}
