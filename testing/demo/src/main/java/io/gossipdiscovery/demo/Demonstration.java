package io.gossipdiscovery.demo;

import io.gossipdiscovery.demo.Faults.Fault;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs one {@code shop} and three {@code orders}, and starts, disturbs and ends instances of {@code
 * orders} as the user says. Without a terminal, it plays a short tour instead.
 */
public final class Demonstration implements AutoCloseable {
    private static final String KEYS = """

            Press a key, then Enter, and watch the page:
              k  kill an instance of orders
              s  stop an instance gracefully
              d  delay the answers of an instance
              f  let an instance fail its calls. If all do, every page names the outage
              p  let a part of the calls fail on all instances
              b  start one instance of a bad release
              h  heal the slow and the failing instances
              n  start a new instance
              c  count where the next calls go
              q  quit
            """;

    /** Keeps the user's own applications out of the demonstration. */
    private static final String CLUSTER =
            "--gossip.discovery.cluster=demo-" + ProcessHandle.current().pid();

    private static final int CALLS_PER_SECOND = 10;
    private static final int CALLS_TO_COUNT = 60;
    private static final String FAILED = "failed";

    private final SampleSystem system =
            new SampleSystem(List.of(SampleProcess.CALLS), CLUSTER, "--gossip.discovery.load-balancer.enabled=true");
    private final Set<SampleProcess> sick = new HashSet<>();
    private final ScheduledExecutorService calls = Executors.newSingleThreadScheduledExecutor();

    /** The outcomes of the calls that are being counted. It stays full between two counts. */
    private final BlockingQueue<CompletableFuture<String>> outcomes = new ArrayBlockingQueue<>(CALLS_TO_COUNT);

    public static void main(String[] args) {
        say("%nStarting shop. The logs are in %s.", SampleProcess.LOGS);
        try (Demonstration demonstration = new Demonstration()) {
            say("%nOpen this page in a browser:%n%n    %s%n", demonstration.page());
            say("Three instances of orders are starting. They appear on the page.");
            demonstration.startOrders();
            if (System.console() != null || "keys".equals(System.getProperty("demo"))) {
                demonstration.readKeys();
            } else {
                demonstration.playTour();
            }
        }
        say("All instances are stopped.");
    }

    /** Waits for {@code shop}, and returns the address of its cluster page. */
    public String page() {
        return system.shop().url() + "/actuator/gossip";
    }

    /**
     * Starts three instances of {@code orders}, and calls them through {@code shop} until the end.
     */
    public void startOrders() {
        system.startOrders(3, CLUSTER);
        // The first call loads many classes, and further calls would queue up behind it.
        call().join();
        calls.scheduleWithFixedDelay(() -> outcomes.offer(call()), 0, 1000 / CALLS_PER_SECOND, TimeUnit.MILLISECONDS);
        say(
                "shop now calls orders %d times a second. To call it yourself, open %s",
                CALLS_PER_SECOND, system.shop().url());
    }

    private CompletableFuture<String> call() {
        return system.shop()
                .send("GET", "/")
                .thenApply(order -> "to " + order.get("servedBy").asString())
                .exceptionally(error -> FAILED);
    }

    private void readKeys() {
        say(KEYS);
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            String key = input.nextLine().strip().toLowerCase(Locale.ROOT);
            if (key.equals("q")) {
                return;
            }
            press(key);
        }
    }

    private void playTour() {
        say("%nThere is no terminal, so a short tour follows. To use keys, run mvn -Ddemo=keys.%n");
        countCalls();
        press("k");
        if (countCalls().containsKey(FAILED)) {
            throw new IllegalStateException("Calls failed after the kill. See " + SampleProcess.LOGS);
        }
        press("n");
        countCalls();
        press("f");
        countCalls();
    }

    /** Does what a key stands for, and prints the result. */
    public void press(String key) {
        switch (key) {
            case "k" -> end("Killed", SampleProcess::kill);
            case "s" -> end("Stopped", SampleProcess::stop);
            case "d" -> disturb(Fault.SLOW, "answers slowly");
            case "f" -> {
                disturb(Fault.FAILING, "answers with status 500");
                system.orders().stream()
                        .limit(1)
                        .forEach(it -> say(
                                "The page of orders itself shows whose calls fail: %s/actuator/gossip?service=orders",
                                it.url()));
            }
            case "p" -> failPartly();
            case "b" -> startBadRelease();
            case "h" -> heal();
            case "n" -> {
                say("Starting another instance ...");
                system.startOrders(1, CLUSTER);
                say("Started %s.", system.newest().name());
            }
            case "c" -> countCalls();
            default -> say(KEYS);
        }
    }

    private Map<String, Integer> countCalls() {
        outcomes.clear();
        SampleSystem.await("enough calls").until(() -> outcomes.remainingCapacity() == 0);
        Map<String, Integer> counts = new TreeMap<>();
        outcomes.forEach(outcome -> counts.merge(outcome.join(), 1, Integer::sum));
        String shares = counts.entrySet().stream()
                .map(it -> it.getValue() + " " + it.getKey())
                .collect(Collectors.joining(", "));
        say("    %d calls: %s", CALLS_TO_COUNT, shares);
        return counts;
    }

    /** Gives a fault to the oldest instance that has none. */
    private void disturb(Fault fault, String effect) {
        for (SampleProcess process : system.orders()) {
            if (sick.add(process)) {
                process.set(fault);
                say("%s now %s. Watch its share of the calls.", process.name(), effect);
                return;
            }
        }
        say("No healthy instance is left. Press h to heal, or n to start another one.");
    }

    private void failPartly() {
        system.orders().forEach(process -> process.set(Fault.PARTLY_FAILING));
        sick.clear();
        say("Every fourth call to orders now fails. Watch its charts: %s?service=orders", page());
    }

    private void startBadRelease() {
        say("Starting one instance of orders 2.0, which fails all its calls ...");
        system.startOrders(1, CLUSTER, "--spring.application.version=2.0");
        system.newest().set(Fault.FAILING);
        sick.add(system.newest());
        say("shop avoids it, and the page names the version. Press s to roll back.");
    }

    private void heal() {
        system.orders().forEach(process -> process.set(Fault.NONE));
        sick.clear();
        say("All instances answer well. Within a minute, each gets its share again.");
    }

    private void end(String verb, Consumer<SampleProcess> ending) {
        if (system.orders().isEmpty()) {
            say("No instance of orders is left. Press n to start one.");
            return;
        }
        String name = system.newest().name();
        long millis = system.endNewest(ending).toMillis();
        say("%s %s. After %d ms, shop no longer listed it.", verb, name, millis);
    }

    @Override
    public void close() {
        calls.shutdownNow();
        system.close();
    }

    private static void say(String format, Object... args) {
        System.out.printf(format + "%n", args);
    }
}
