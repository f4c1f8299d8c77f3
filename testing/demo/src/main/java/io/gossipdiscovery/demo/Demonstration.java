package io.gossipdiscovery.demo;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.function.Consumer;

/**
 * Runs one {@code shop} and three {@code orders}, and starts, freezes and ends instances of {@code
 * orders} as the user says. Without any input, it plays a short tour instead.
 */
public final class Demonstration implements AutoCloseable {
    private static final String KEYS = """

            Press a key, then Enter, and watch the page:
              k  kill an instance of orders
              s  stop an instance gracefully
              f  freeze an instance
              r  resume the frozen instance
              n  start a new instance
            %s  q  quit
            """;
    private static final String KEYS_OF_CALLS = "  b  start a bad version, which answers with errors\n";

    /** Keeps the user's own applications out of the demonstration. */
    private static final String CLUSTER =
            "--gossip.discovery.cluster=demo-" + ProcessHandle.current().pid();

    private static final int SECONDS_TO_COUNT = 3;

    /** The load balancer needs some failed calls before it avoids an instance. */
    private static final int SECONDS_TO_COUNT_ERRORS = 15;

    private final boolean hasCalls;
    private final SampleSystem system;
    private final Traffic traffic;
    private boolean keepsFailing;

    /** @param hasCalls whether the applications get the calls module, and {@code shop} uses its load balancer */
    public Demonstration(boolean hasCalls) {
        this.hasCalls = hasCalls;
        system = hasCalls
                ? new SampleSystem(
                        List.of(SampleProcess.CALLS), CLUSTER, "--gossip.discovery.load-balancer.enabled=true")
                : new SampleSystem(List.of(), CLUSTER);
        traffic = new Traffic(system.shop());
    }

    public static void main(String[] args) {
        boolean hasCalls = "calls".equals(System.getProperty("demo"));
        say(
                hasCalls
                        ? "This demo uses the starter and the calls module with its load balancer, and no retry."
                        : "This demo uses the starter alone, with Spring's own load balancer and no retry.");
        say("Starting shop. The logs are in %s.", SampleProcess.LOGS);
        try (Demonstration demonstration = new Demonstration(hasCalls)) {
            say("%nOpen this page in a browser:%n%n    %s%n", demonstration.page());
            say("Three instances of orders are starting. They appear on the page.");
            demonstration.startOrders();
            demonstration.readKeys();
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
        traffic.start();
        say(
                "shop now calls orders %d times a second. To call it yourself, open %s",
                Traffic.CALLS_PER_SECOND, system.shop().url());
    }

    private void readKeys() {
        sayKeys();
        // An IDE and Git Bash have no System.console(), so only the end of the input shows that nobody is there.
        Scanner input = new Scanner(System.in);
        if (!input.hasNextLine()) {
            playTour();
        }
        while (input.hasNextLine()) {
            String key = input.nextLine().strip().toLowerCase(Locale.ROOT);
            if (key.equals("q")) {
                return;
            }
            press(key);
        }
    }

    private void playTour() {
        say("There is no input, so a short tour presses the keys.%n");
        for (String key : (hasCalls ? "k n f r s b s" : "k n f r s").split(" ")) {
            say(key);
            press(key);
            // The bad version still gets a call now and then, so that shop would notice a recovery.
            if (keepsFailing && !key.equals("b")) {
                throw new IllegalStateException("Calls keep failing. See " + SampleProcess.LOGS);
            }
        }
    }

    /** Does what a key stands for, and prints the result. */
    public void press(String key) {
        switch (key) {
            case "k" -> end("Killed", SampleProcess::kill);
            case "s" -> end("Stopped", SampleProcess::stop);
            case "f" -> freeze();
            case "r" -> resume();
            case "n" -> {
                say("Starting another instance ...");
                count(SECONDS_TO_COUNT, () -> start(CLUSTER));
            }
            default -> {
                if (hasCalls && key.equals("b")) {
                    startBadVersion();
                } else {
                    sayKeys();
                }
            }
        }
    }

    private void end(String verb, Consumer<SampleProcess> ending) {
        if (system.orders().isEmpty()) {
            say("No instance of orders is running. Press n to start one.");
            return;
        }
        SampleProcess newest = system.newest();
        if (system.orders().size() > 1) {
            count(SECONDS_TO_COUNT, () -> sayUnlisted(verb, newest.name(), system.endNewest(ending)));
            return;
        }
        // shop may keep listing the last instance as a last resort, so there is nothing to wait for.
        count(SECONDS_TO_COUNT, () -> {
            ending.accept(newest);
            newest.awaitEnd();
            say("%s %s, which was the last running instance. Press n to start one.", verb, newest.name());
        });
    }

    private void freeze() {
        if (!system.shop().hasSignals()) {
            say("Freezing is not available on Windows.");
        } else if (system.frozen().isPresent()) {
            say("An instance is already frozen. Press r to resume it.");
        } else if (system.orders().size() < 2) {
            say("shop keeps calling the last instance even if it is frozen. Press n to start another one first.");
        } else {
            String name = system.newest().name();
            count(SECONDS_TO_COUNT, () -> sayUnlisted("Froze", name, system.freezeNewest()));
        }
    }

    private void resume() {
        if (system.frozen().isEmpty()) {
            say("No instance is frozen.");
            return;
        }
        String name = system.frozen().get().name();
        count(SECONDS_TO_COUNT, () -> {
            long millis = system.resume().toMillis();
            say("Resumed %s. After %d ms, shop listed it again.", name, millis);
        });
    }

    private void start(String... settings) {
        system.startOrders(1, settings);
        say("Started %s, and shop lists it.", system.newest().name());
    }

    private void startBadVersion() {
        say("Starting an instance of orders 2.0, which answers every call with an error ...");
        count(
                SECONDS_TO_COUNT_ERRORS,
                () -> start(CLUSTER, "--spring.application.version=2.0", SampleProcess.addBean(ErrorFilter.class)));
        say("The load balancer sends it fewer calls, and the page names the version. Press s to roll back.");
    }

    private void count(int secondsAfter, Runnable event) {
        Traffic.Count count = traffic.countDuring(event, secondsAfter);
        keepsFailing = count.failedInLastSecond() > 0;
        say("    %d of %d calls failed.%s", count.failed(), count.calls(), keepsFailing ? " Calls still fail." : "");
    }

    @Override
    public void close() {
        traffic.close();
        system.close();
    }

    private void sayKeys() {
        say(KEYS, hasCalls ? KEYS_OF_CALLS : "");
    }

    private static void sayUnlisted(String verb, String name, Duration time) {
        say("%s %s. After %d ms, shop no longer listed it.", verb, name, time.toMillis());
    }

    private static void say(String format, Object... args) {
        System.out.printf(format + "%n", args);
    }
}
