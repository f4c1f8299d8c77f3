package io.gossipdiscovery.demo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sample's jar in a JVM of its own, with {@link Faults} added. It listens on 127.0.0.1 only.
 */
final class SampleProcess {
    private static final Path JAR = Path.of(System.getProperty("sample.jar")).normalize();
    static final Path LOGS = JAR.resolveSibling("logs");

    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+) ");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final String name;
    private final Path log;
    private final Process process;
    private volatile int port;

    /** Starts the process, and does not wait for it. The name becomes its instance id. */
    SampleProcess(String profile, String name, List<String> settings) {
        this.name = name;
        this.log = LOGS.resolve(name + ".log");
        ProcessBuilder builder = new ProcessBuilder(command(profile, name, settings));
        // The user may have set the key and the seeds of a real cluster.
        builder.environment().keySet().removeIf(it -> it.startsWith("GOSSIP_"));
        try {
            Files.createDirectories(LOGS);
            process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    private static List<String> command(String profile, String name, List<String> settings) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // These options let several JVMs start quickly on a small machine.
        command.addAll(List.of("-Xmx160m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        if (Boolean.getBoolean("sample.aot")) {
            command.addAll(List.of("-Dspring.aot.enabled=true", "-jar", JAR.toString()));
            // Processing ahead of time has activated both profiles, so they cannot decide the name.
            command.add("--spring.application.name=" + profile);
        } else {
            URL faults = Faults.class.getProtectionDomain().getCodeSource().getLocation();
            command.add("-Dloader.path=" + Path.of(URI.create(faults.toString())));
            command.addAll(List.of("-cp", JAR.toString()));
            command.add("org.springframework.boot.loader.launch.PropertiesLauncher");
            command.add("--spring.main.sources=" + Faults.class.getName());
        }
        command.add("--spring.profiles.active=" + profile);
        command.add("--server.address=127.0.0.1");
        command.add("--server.port=0");
        command.add("--gossip.discovery.instance-id=" + name);
        command.addAll(settings);
        return command;
    }

    String name() {
        return name;
    }

    /** Returns the address of the web server, after waiting for its start. */
    String url() {
        if (port == 0) {
            SampleSystem.await(name + " has started").until(this::readPort);
        }
        return "http://127.0.0.1:" + port;
    }

    private boolean readPort() {
        if (!process.isAlive()) {
            throw new IllegalStateException(name + " did not start:\n" + log());
        }
        Matcher matcher = STARTED.matcher(log());
        port = matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
        return port != 0;
    }

    String log() {
        try {
            // The log has the charset of the platform. This one can decode any byte.
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonNode get(String path) {
        return send("GET", path).join();
    }

    void set(Faults.Fault fault) {
        send("POST", Faults.PATH + fault).join();
    }

    /** Sends a request. The result fails unless the response has the status 200. */
    CompletableFuture<JsonNode> send(String method, String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url() + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(TIMEOUT)
                        .build();
        return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(SampleProcess::json);
    }

    private static JsonNode json(HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    /** Kills the process, as {@code kill -9} does, and waits for its end. */
    void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Begins a graceful shutdown. Windows has no SIGTERM, so there the process gets a request. */
    void stop() {
        if (process.supportsNormalTermination()) {
            process.destroy();
        } else {
            send("POST", Faults.EXIT_PATH).join();
        }
    }

    void awaitEnd() {
        process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
