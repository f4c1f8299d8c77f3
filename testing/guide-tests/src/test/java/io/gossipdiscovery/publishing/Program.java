package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process of an application that {@link Release#writePom} describes, on a free port. */
final class Program implements AutoCloseable {
    /** Only ends a test that has failed. */
    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Pattern PORT = Pattern.compile("(?:Tomcat|Netty) started on port (\\d+) ");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;
    private final ChildProcess process;

    Program(Path project, String... arguments) throws IOException {
        folder = Files.createTempDirectory(project, "run");
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                ChildProcess.SAME_HOME,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                project.resolve("target/application.jar").toString(),
                "--server.port=0",
                "--server.tomcat.accesslog.enabled=true",
                "--server.tomcat.accesslog.buffered=false",
                "--server.tomcat.accesslog.rotate=false",
                "--server.tomcat.accesslog.directory=" + folder));
        command.addAll(List.of(arguments));
        process = ChildProcess.start(new ProcessBuilder(command), folder.resolve("output.txt"));
    }

    String get(String path) throws IOException, InterruptedException {
        awaitStartOrEnd();
        Matcher port = PORT.matcher(process.output());
        assertThat(port.find()).as(process.output()).isTrue();
        URI uri = URI.create("http://127.0.0.1:" + port.group(1) + path);
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s%n%s", response.body(), process.output())
                .isEqualTo(200);
        return response.body();
    }

    /** Asserts that the start fails, and returns what the process has printed. */
    String failure() {
        awaitStartOrEnd();
        assertThat(process.isAlive()).as(process.output()).isFalse();
        assertThat(process.end(LIMIT)).as(process.output()).isNotZero();
        return process.output();
    }

    /** Returns a line for each HTTP request that the process has answered. */
    String requests() throws IOException {
        return Files.readString(folder.resolve("access_log.log"));
    }

    private void awaitStartOrEnd() {
        await().atMost(LIMIT)
                .until(() ->
                        !process.isAlive() || PORT.matcher(process.output()).find());
    }

    @Override
    public void close() {
        process.close();
    }
}
