package io.gossipdiscovery.registries.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process of a test. Its output is in a file below {@code target/clients}. */
public final class Child implements AutoCloseable {
    public static final Path FOLDER = Path.of("target", "clients").toAbsolutePath();

    private final Process process;
    private final Path log;

    private Child(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** Starts a program. Skips the test if it is not on the PATH. */
    public static Child start(String name, List<String> command) {
        Path log;
        try {
            log = Files.createTempFile(Files.createDirectories(FOLDER), name + "-", ".log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        try {
            Process process = builder.redirectOutput(log.toFile()).start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return new Child(process, log);
        } catch (IOException e) {
            return abort("needs the program " + command.get(0) + ": " + e.getMessage());
        }
    }

    public static Child java(
            String name, String classPath, Class<?> main, Collection<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"));
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(arguments);
        return start(name, command);
    }

    /** Runs a program to its end, which must be a success. */
    public static void run(String... command) {
        try (Child child = start(command[0], List.of(command))) {
            assertThat(child.awaitEnd()).as(child::output).isZero();
        }
    }

    public String output() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGTERM, and waits for the end. */
    public void stop() {
        process.destroy();
        awaitEnd();
    }

    /** Sends SIGKILL, and returns at once. */
    public void kill() {
        process.destroyForcibly();
    }

    private int awaitEnd() {
        return process.onExit().orTimeout(10, TimeUnit.MINUTES).join().exitValue();
    }

    /** Kills the process, and waits for its end. */
    @Override
    public void close() {
        kill();
        awaitEnd();
    }
}
