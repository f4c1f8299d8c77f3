package io.gossipdiscovery.bench.app.outlier;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Runs many callers in one JVM, and makes the calls that the runner has planned. Each caller is a
 * Spring application with its own node and its own load balancer.
 */
@RestController
@ConditionalOnProperty(name = "bench.role", havingValue = "callers")
class Callers {
    /** Starting a thread would delay all later calls, so this many start at the beginning. */
    private static final int READY_THREADS = 1_500;

    private static final Pattern PORT = Pattern.compile("\\d+");

    private final Map<String, Client> clients = new ConcurrentHashMap<>();
    private final Map<String, ApplicationContext> contexts = new ConcurrentHashMap<>();

    /** Has no limit, so that a call never waits for an earlier one. */
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(READY_THREADS, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>());

    private final String[] arguments;

    Callers(RestClient.Builder builder, ApplicationArguments arguments) {
        this.arguments = arguments.getSourceArgs();
        clients.put("plain", Client.of(builder.build()));
        threads.prestartAllCoreThreads();
    }

    /**
     * Starts a caller, with the load balancers for its services.
     *
     * @param properties a line for each Spring property
     */
    @PutMapping("/callers/{name}")
    void start(
            @PathVariable String name,
            @RequestParam boolean reactive,
            @RequestParam String services,
            @RequestBody String properties) {
        ApplicationContext context = new SpringApplicationBuilder(
                        reactive ? ReactiveCallerApplication.class : CallerApplication.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=" + name, "spring.cloud.loadbalancer.eager-load.clients=" + services)
                .properties(properties.lines().toArray(String[]::new))
                .run(arguments);
        clients.put(name, context.getBean(Client.class));
        contexts.put(name, context);
    }

    /** Returns a line for each instance of these services that a caller names. See {@link NamedInstances}. */
    @GetMapping("/callers/{name}/named")
    String named(@PathVariable String name, @RequestParam List<String> services) {
        ApplicationContext caller = Objects.requireNonNull(contexts.get(name), name);
        return services.stream()
                .flatMap(it -> NamedInstances.of(caller, it))
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /**
     * Makes calls, and returns when all have ended.
     *
     * @param start time on the monotonic clock, which all processes of a machine share
     * @param plan a line for each call: nanoseconds after the start, caller, URL
     * @return a line for each call: nanoseconds from its planned start to its real start and to its
     *     end, status, port of the provider. Status and port are 0 if there is none
     */
    @PostMapping("/calls")
    String play(@RequestParam long start, @RequestBody String plan) throws InterruptedException, ExecutionException {
        List<Future<String>> calls = new ArrayList<>();
        for (String line : plan.split("\n")) {
            String[] words = line.split(" ");
            long due = start + Long.parseLong(words[0]);
            Client client = Objects.requireNonNull(clients.get(words[1]), words[1]);
            URI url = URI.create(words[2]);
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            calls.add(threads.submit(() -> call(client, url, due)));
        }
        StringBuilder results = new StringBuilder();
        for (Future<String> call : calls) {
            results.append(call.get()).append('\n');
        }
        return results.toString();
    }

    private static String call(Client client, URI url, long due) {
        long late = System.nanoTime() - due;
        Client.Answer answer = client.get(url);
        return late + " " + (System.nanoTime() - due) + " " + answer.status() + " " + port(answer.body());
    }

    /** An error page of a proxy has no port. */
    private static String port(@Nullable String body) {
        return body != null && PORT.matcher(body).matches() ? body : "0";
    }
}
