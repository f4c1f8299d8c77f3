package io.gossipdiscovery.demo;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The sample's jar in a JVM of its own, with {@link ExitFilter} added. It listens on 127.0.0.1 only.
 */
final class SampleProcess {
    static final Path JAR = Path.of(System.getProperty("sample.jar", "../../sample-app/target/sample-app.jar"))
            .toAbsolutePath()
            .normalize();
    static final Path LOGS = JAR.resolveSibling("logs");

    /** The jar of the module for calls. */
    static final Path CALLS = locationOf(PriorityBalancer.class);

    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+) ");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final String name;
    private final ChildProcess process;
    private volatile int port;

    /**
     * Starts the process, and does not wait for it. The name becomes its instance id.
     *
     * @param libraries jars to add to those of the sample
     */
    SampleProcess(String profile, String name, List<Path> libraries, List<String> settings) {
        this(JAR, profile, name, libraries, settings);
    }

    /** Starts another build of the sample. */
    SampleProcess(Path jar, String profile, String name, List<Path> libraries, List<String> settings) {
        this.name = name;
        try {
            Files.createDirectories(LOGS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process = ChildProcess.start(
                ChildProcess.jvm(arguments(jar, profile, name, libraries, settings)), LOGS.resolve(name + ".log"));
    }

    private static List<String> arguments(
            Path jar, String profile, String name, List<Path> libraries, List<String> settings) {
        List<String> arguments = new ArrayList<>();
        if (Boolean.getBoolean("sample.aot")) {
            arguments.addAll(List.of("-Dspring.aot.enabled=true", "-jar", jar.toString()));
            // Processing ahead of time has activated both profiles, so they cannot decide the name.
            arguments.add("--spring.application.name=" + profile);
        } else {
            StringBuilder path = new StringBuilder("-Dloader.path=" + locationOf(ExitFilter.class));
            libraries.forEach(it -> path.append(',').append(it));
            arguments.add(path.toString());
            arguments.addAll(List.of("-cp", jar.toString()));
            arguments.add("org.springframework.boot.loader.launch.PropertiesLauncher");
            arguments.add(addBean(ExitFilter.class));
        }
        arguments.add("--spring.profiles.active=" + profile);
        arguments.add("--server.address=127.0.0.1");
        arguments.add("--server.port=0");
        arguments.add("--gossip.discovery.instance-id=" + name);
        arguments.addAll(settings);
        return arguments;
    }

    /** Returns the setting that adds a class of this module to the sample. Spring Boot joins several such settings. */
    static String addBean(Class<?> type) {
        return "--spring.main.sources=" + type.getName();
    }

    private static Path locationOf(Class<?> type) {
        URL location = type.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString()));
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
        return process.output();
    }

    JsonNode get(String path) {
        return send("GET", path).join();
    }

    /** Sends a request. The result fails unless the response has the status 200. */
    CompletableFuture<JsonNode> send(String method, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(TIMEOUT)
                .build();
        return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(SampleProcess::json);
    }

    private static JsonNode json(HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    /** Kills the process, as {@code kill -9} does, and waits for its end. */
    void kill() {
        process.kill();
        process.awaitEnd();
    }

    /** Begins a graceful shutdown. Windows has no SIGTERM, so there the process gets a request. */
    void stop() {
        if (hasSignals()) {
            process.terminate();
        } else {
            send("POST", ExitFilter.PATH).join();
        }
    }

    /** Returns false on Windows, where a process cannot be frozen. */
    boolean hasSignals() {
        return process.canTerminate();
    }

    void freeze() {
        process.freeze();
    }

    void resume() {
        process.resume();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void awaitEnd() {
        process.awaitEnd();
    }
}
