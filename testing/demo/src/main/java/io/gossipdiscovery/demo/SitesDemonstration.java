package io.gossipdiscovery.demo;

import static io.gossipdiscovery.processes.Ports.freePort;

import io.gossipdiscovery.processes.ChildProcess;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the sites east and west on this machine, and kills and starts processes as the user says.
 * Needs only the JDK and two jars. {@code ./dev sites-demo} builds them and starts it.
 *
 * <p>Each site has an agent as its link node. A shop in east serves the page and calls orders, of
 * which east has two instances and west one.
 */
public final class SitesDemonstration {
    private static final String KEYS =
            """

            Press a key, then Enter, and watch the page:
              k  kill an instance in east. Without any, the calls fail over
              n  start a new instance in east: the way back
              l  kill the link node of west, so that the site is disconnected. Again: start it
              c  count where 20 calls go
              q  quit, as Ctrl+C does
            """;

    private static final Path SAMPLE = Path.of("sample-app/target/sample-app.jar");
    private static final Path GOSSIP = Path.of("extensions/cli/target/gossip.jar");
    private static final Path FOLDER = Path.of("sample-app/target/sites");
    private static final Pattern SITE_OF_ANSWER = Pattern.compile("orders-(east|west)");
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int CALLS_TO_COUNT = 20;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, ChildProcess> running = new ConcurrentHashMap<>();
    private final Deque<String> inEast = new ArrayDeque<>();

    /** A folder of its own keeps two demonstrations apart. Only its owner can read the key. */
    private final Path folder = Files.createTempDirectory(Files.createDirectories(FOLDER), "");

    private final Path key = folder.resolve("east-west.key");
    private final int webPort = freePort();
    private final Site east = new Site("east", freePort(), freePort(), freePort());
    private final Site west = new Site("west", freePort(), freePort(), freePort());
    private int started;
    private boolean hasEnded;

    /** The gossip ports of the link node and of the first application, and the port of the link. */
    private record Site(String name, int agentPort, int firstPort, int linkPort) {}

    private SitesDemonstration() throws IOException {}

    /** Runs until the user presses q or Ctrl+C. */
    public static void main(String[] args) throws IOException {
        SitesDemonstration demonstration = new SitesDemonstration();
        Runtime.getRuntime().addShutdownHook(new Thread(demonstration::end));
        try {
            demonstration.start();
            BufferedReader input =
                    new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            String line = input.readLine();
            while (line != null && !line.strip().equals("q")) {
                demonstration.press(line.strip());
                line = input.readLine();
            }
        } catch (IllegalStateException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
        System.exit(0);
    }

    private void start() throws IOException {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        Files.writeString(key, Base64.getEncoder().encodeToString(random) + "\n");
        say("%nStarting the sites east and west: two link nodes and four applications.");
        say("This can take a minute. Their logs are in %s.%n", folder);
        startLinkOfEast();
        startLinkOfWest();
        startApplication(
                "shop-1",
                east,
                "--spring.profiles.active=shop",
                "--management.endpoint.health.show-details=always",
                "--server.port=" + webPort,
                "--gossip.discovery.bind.port=" + east.firstPort);
        startApplication(
                "orders-west-1",
                west,
                "--spring.profiles.active=orders",
                "--gossip.discovery.bind.port=" + west.firstPort);
        startInEast();
        startInEast();
        await(() -> count("orders") == 2 && count("orders--west") == 1);
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> get("/"), 0, 100, TimeUnit.MILLISECONDS);
        say("%nOpen the page of the shop in east:%n");
        say("    http://127.0.0.1:%d/actuator/gossip%n", webPort);
        say("Or ask from another terminal:%n");
        say("    java -jar %s sites --cluster east --seed 127.0.0.1:%d%n", GOSSIP, east.firstPort);
        say("The shop calls orders, which needs two instances in east. west has one more.");
        say("The page warns that there is only one link node. In production, run two.");
        countCalls();
        say(KEYS);
    }

    private void press(String letter) throws IOException {
        switch (letter) {
            case "k" -> killInEast();
            case "n" -> {
                say("Starting %s ...", startInEast());
                await(() -> count("orders") == inEast.size());
                countCalls();
            }
            case "l" -> switchLink();
            case "c" -> countCalls();
            default -> say(KEYS);
        }
    }

    private void killInEast() {
        if (inEast.isEmpty()) {
            say("east has no instance left. Press n to start one.");
            return;
        }
        String name = inEast.removeLast();
        kill(name);
        await(() -> count("orders") == inEast.size());
        say("Killed %s.", name);
        countCalls();
    }

    private void switchLink() throws IOException {
        boolean wasRunning = running.containsKey("link-west");
        if (wasRunning) {
            kill("link-west");
        } else {
            startLinkOfWest();
        }
        String linked = "\"west\":\"linked\"";
        await(
                () ->
                        get("/actuator/health")
                                .filter(it -> it.contains(linked) != wasRunning)
                                .isPresent());
        say(
                wasRunning
                        ? "west is disconnected. It gets calls only if east has no instance."
                        : "west is linked again.");
        countCalls();
    }

    private void countCalls() {
        Map<String, Integer> counts = new TreeMap<>(Map.of("to east", 0, "to west", 0));
        for (int i = 0; i < CALLS_TO_COUNT; i++) {
            Matcher site = SITE_OF_ANSWER.matcher(get("/").orElse(""));
            counts.merge(site.find() ? "to " + site.group(1) : "failed", 1, Integer::sum);
        }
        List<String> parts = new ArrayList<>();
        counts.forEach((where, count) -> parts.add(count + " " + where));
        say("%d calls: %s.", CALLS_TO_COUNT, String.join(", ", parts));
    }

    private void startLinkOfEast() throws IOException {
        startLink(
                east,
                "--link west --url http://127.0.0.1:%d --failover orders".formatted(west.linkPort));
    }

    private void startLinkOfWest() throws IOException {
        startLink(west, "--link east --export orders");
    }

    private void startLink(Site site, String link) throws IOException {
        String options =
                "agent --cluster %s --bind-port %d --seed 127.0.0.1:%d --site %1$s --site-listen 127.0.0.1:%d %s"
                        .formatted(site.name, site.agentPort, site.firstPort, site.linkPort, link);
        List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
        arguments.addAll(List.of("--link-key-file", key.toString()));
        say("  gossip %s", String.join(" ", arguments));
        startJar("link-" + site.name, GOSSIP, arguments);
    }

    private String startInEast() throws IOException {
        inEast.add("orders-east-" + ++started);
        startApplication(
                inEast.getLast(),
                east,
                "--spring.profiles.active=orders",
                "--gossip.discovery.bind.port=0");
        return inEast.getLast();
    }

    private void startApplication(String name, Site site, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.add("--server.address=127.0.0.1");
        arguments.add("--gossip.discovery.instance-id=" + name);
        arguments.add("--gossip.discovery.cluster=" + site.name);
        arguments.add(
                "--gossip.discovery.seeds=127.0.0.1:%d,127.0.0.1:%d"
                        .formatted(site.agentPort, site.firstPort));
        startJar(name, SAMPLE, arguments);
    }

    private synchronized void startJar(String name, Path jar, List<String> arguments)
            throws IOException {
        if (hasEnded) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("-jar", jar.toString()));
        command.addAll(arguments);
        running.put(
                name, ChildProcess.start(ChildProcess.jvm(command), folder.resolve(name + ".log")));
    }

    private void kill(String name) {
        running.remove(name).close();
    }

    /** Returns the number of a service's instances that run and get calls, without failover. */
    private long count(String service) {
        String json =
                get("/actuator/gossip/services/" + service).orElse("").split("\"remote\":")[0];
        return Pattern.compile("\"callable\":true").matcher(json).results().count();
    }

    /** Returns the shop's answer, or empty if the request fails. */
    private Optional<String> get(String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + webPort + path))
                        .timeout(Duration.ofSeconds(10))
                        .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle(
                        (answer, error) ->
                                Optional.ofNullable(answer)
                                        .filter(it -> it.statusCode() == 200)
                                        .map(HttpResponse::body))
                .join();
    }

    private void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            running.forEach(
                    (name, process) -> {
                        if (!process.isAlive()) {
                            throw new IllegalStateException(
                                    name + " has ended. See " + folder.resolve(name + ".log"));
                        }
                    });
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("This takes too long. See the logs in " + folder);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
    }

    private synchronized void end() {
        hasEnded = true;
        running.values().forEach(ChildProcess::close);
        say("%nAll processes of the demonstration have ended.");
    }

    private static void say(String format, Object... args) {
        System.out.printf(format + "%n", args);
    }
}
