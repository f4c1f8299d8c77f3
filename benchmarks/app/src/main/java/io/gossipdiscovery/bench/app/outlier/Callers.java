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
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.ResourceAccessException;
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

    private final Map<String, RestClient> clients = new ConcurrentHashMap<>();

    /** Has no limit, so that a call never waits for an earlier one. */
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(READY_THREADS, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>());

    private final String[] arguments;

    Callers(RestClient.Builder builder, ApplicationArguments arguments) {
        this.arguments = arguments.getSourceArgs();
        clients.put("plain", builder.build());
        threads.prestartAllCoreThreads();
    }

    /** Starts a caller, with the load balancers for its services. */
    @PutMapping("/callers/{name}")
    void start(@PathVariable String name, @RequestParam String choice, @RequestParam String services) {
        RestClient.Builder builder = new SpringApplicationBuilder(CallerApplication.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=" + name,
                        "gossip.discovery.load-balancer.enabled=true",
                        "gossip.discovery.load-balancer.choice=" + choice,
                        "spring.cloud.loadbalancer.eager-load.clients=" + services)
                .run(arguments)
                .getBean("loadBalanced", RestClient.Builder.class);
        clients.put(name, builder.build());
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
            RestClient client = Objects.requireNonNull(clients.get(words[1]), words[1]);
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

    private static String call(RestClient client, URI url, long due) {
        long late = System.nanoTime() - due;
        String answer;
        try {
            answer = client.get()
                    .uri(url)
                    .exchange((request, response) ->
                            response.getStatusCode().value() + " " + port(response.bodyTo(String.class)));
        } catch (ResourceAccessException e) {
            answer = "0 0";
        }
        return late + " " + (System.nanoTime() - due) + " " + answer;
    }

    /** An error page of a proxy has no port. */
    private static String port(@Nullable String body) {
        return body != null && PORT.matcher(body).matches() ? body : "0";
    }
}
