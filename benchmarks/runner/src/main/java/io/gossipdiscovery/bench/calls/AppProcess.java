package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A Spring Boot application in a JVM of its own. */
public record AppProcess(ChildProcess process, AppReport report) implements AutoCloseable {

    /** Starts a jar with some Spring properties. Does not wait until it is ready. */
    static AppProcess start(String jar, List<String> properties) {
        return start(jar, List.of("-jar", jar(jar).toString()), properties);
    }

    /** Starts a jar at a port, and waits until it is ready. Only the first compiler runs, to spare the CPU. */
    static AppProcess startAndAwait(String jar, int port, List<String> properties) {
        return startAndAwait(List.of(), jar, port, properties);
    }

    /** Does the same through a launcher, which is a command that runs the rest of its arguments. */
    static AppProcess startAndAwait(List<String> launcher, String jar, int port, List<String> properties) {
        AppProcess app = start(
                launcher,
                jar,
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", jar(jar).toString()),
                Discovery.with(properties, "server.port=" + port));
        app.port();
        return app;
    }

    /** Starts the application that {@code jvmArguments} select. The name marks its output. */
    public static AppProcess start(String name, List<String> jvmArguments, List<String> properties) {
        return start(List.of(), name, jvmArguments, properties);
    }

    private static AppProcess start(
            List<String> launcher, String name, List<String> jvmArguments, List<String> properties) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(ChildProcess.java(), ChildProcess.SAME_HOME, "-Xmx256m", "-Dserver.port=0"));
        command.addAll(jvmArguments);
        command.add("--logging.level.root=error");
        command.add("--spring.main.banner-mode=off");
        properties.forEach(property -> command.add("--" + property));
        AppReport report = new AppReport();
        ChildProcess process = ChildProcess.start(command, line -> {
            if (!report.add(line)) {
                System.err.println(name + ": " + line);
            }
        });
        return new AppProcess(process, report);
    }

    public static Path jar(String name) {
        Path benchmarks = Path.of(System.getProperty("bench.directory"));
        return Stream.of("app", "peers")
                .map(module -> benchmarks.resolve(module + "/target/" + name + "-app.jar"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + "-app.jar: build it with -Pbench"));
    }

    /** Waits until the application is ready and returns the port of its web server. */
    public String port() {
        RealCluster.await(
                "an application is ready",
                () -> report.readyAt() != 0 || !process.isAlive(),
                () -> "it is still starting");
        if (report.readyAt() == 0) {
            throw new IllegalStateException("An application ended while it started");
        }
        return report.port();
    }

    @Override
    public void close() {
        process.close();
    }
}
