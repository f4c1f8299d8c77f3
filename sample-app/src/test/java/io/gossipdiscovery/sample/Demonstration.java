package io.gossipdiscovery.sample;

import io.gossipdiscovery.sample.Faults.Fault;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs some instances of the sample. Prints the address of the cluster page, and then starts,
 * disturbs and ends instances as the user says. The first instance serves the page and makes the
 * calls, so it runs until the end.
 */
public final class Demonstration implements AutoCloseable {
    private static final String KEYS =
            """

            Press a key, then Enter, and watch the page:
              k  kill an instance
              s  stop an instance properly
              d  delay the answers of an instance
              f  let an instance fail its calls
              h  heal the slow and the failing instances
              n  start a new instance
              q  quit
            """;

    private static final int CALLS_PER_SECOND = 10;

    private final SampleInstances instances = new SampleInstances(true);
    private final Deque<SampleProcess> running = new ArrayDeque<>();
    private final Set<SampleProcess> sick = new HashSet<>();
    private final ScheduledExecutorService calls = Executors.newSingleThreadScheduledExecutor();

    /** Runs until the user presses q or Ctrl+C. */
    public static void main(String[] args) throws IOException {
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        try (Demonstration demonstration = new Demonstration()) {
            say("%nStarting the sample application ...");
            say("%nOpen this page in a browser:%n%n    %s%n", demonstration.startFirst());
            say("Two more instances are starting. They appear on the page.");
            demonstration.start(2);
            demonstration.startCalls();
            say("The first instance now calls all three, %d times a second.", CALLS_PER_SECOND);
            say(KEYS);
            String key = input.readLine();
            while (key != null && !key.strip().equals("q")) {
                demonstration.press(key.strip());
                key = input.readLine();
            }
        }
        say("All instances are stopped.");
    }

    /** Starts the first instance and returns the address of its cluster page. */
    public String startFirst() {
        start(1);
        return "http://127.0.0.1:" + running.getFirst().port() + "/actuator/gossip";
    }

    /** Starts more instances and waits until all know each other. */
    public void start(int count) {
        running.addAll(instances.start(count));
        untilAllAgree(() -> {});
    }

    /** Lets the first instance call the service until the end. */
    public void startCalls() {
        calls.scheduleWithFixedDelay(
                running.getFirst().sender("/call"),
                0,
                1000 / CALLS_PER_SECOND,
                TimeUnit.MILLISECONDS);
    }

    /** Does what a key stands for, and prints the result. */
    public void press(String key) {
        switch (key) {
            case "k" -> end("Killed", SampleProcess::kill);
            case "s" -> end("Stopping", SampleProcess::terminate);
            case "d" -> disturb(Fault.SLOW, "answers slowly");
            case "f" -> disturb(Fault.FAILING, "answers with status 500");
            case "h" -> heal();
            case "n" -> {
                start(1);
                say("Started %s.", running.getLast().name());
            }
            default -> say(KEYS);
        }
    }

    /** Gives a fault to the last instance that has none. */
    private void disturb(Fault fault, String effect) {
        SampleProcess last =
                running.stream()
                        .skip(1)
                        .filter(process -> !sick.contains(process))
                        .reduce((earlier, later) -> later)
                        .orElse(null);
        if (last == null) {
            say("Only the first instance is healthy. Press h to heal, or n to start another one.");
            return;
        }
        last.set(fault);
        sick.add(last);
        say("%s now %s. Watch its share of the calls.", last.name(), effect);
    }

    private void heal() {
        sick.forEach(process -> process.set(Fault.NONE));
        sick.clear();
        say("All instances answer well. Within a minute, each gets its share again.");
    }

    /** Ends the last instance, and prints how long the others took to notice it. */
    private void end(String verb, Consumer<SampleProcess> ending) {
        if (running.size() == 1) {
            say("The last instance serves the page. Press n to start another one.");
            return;
        }
        SampleProcess last = running.removeLast();
        String name = last.name();
        sick.remove(last);
        Duration time = untilAllAgree(() -> ending.accept(last));
        say("%s %s. After %d ms, no other instance calls it.", verb, name, time.toMillis());
        last.await();
    }

    /** Runs an event, then waits until the running instances list exactly each other. */
    private Duration untilAllAgree(Runnable event) {
        Set<String> ids = running.stream().map(SampleProcess::name).collect(Collectors.toSet());
        long start = System.nanoTime();
        event.run();
        running.forEach(process -> instances.lists(process, ids));
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Override
    public void close() {
        calls.shutdownNow();
        instances.close();
    }

    private static void say(String format, Object... args) {
        System.out.printf(format + "%n", args);
    }
}
