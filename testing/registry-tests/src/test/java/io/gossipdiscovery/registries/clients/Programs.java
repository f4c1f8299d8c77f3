package io.gossipdiscovery.registries.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Starts other programs, with their logs below {@code target/clients}. The test is skipped if a
 * program is not on the PATH.
 */
public final class Programs {
    public static final Path FOLDER = Path.of("target", "clients").toAbsolutePath();

    /** A test fails if it waits longer for the end of a program, which may have to download. */
    public static final Duration END_LIMIT = Duration.ofMinutes(10);

    private Programs() {}

    public static ChildProcess start(String name, List<String> command) {
        return start(name, new ProcessBuilder(command));
    }

    public static ChildProcess start(Path directory, String... command) {
        String name = Path.of(command[0]).getFileName().toString();
        return start(name, new ProcessBuilder(command).directory(directory.toFile()));
    }

    private static ChildProcess start(String name, ProcessBuilder builder) {
        Path log;
        try {
            log = Files.createTempFile(Files.createDirectories(FOLDER), name + "-", ".log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            return ChildProcess.start(builder, log);
        } catch (UncheckedIOException e) {
            return abort("needs the program " + builder.command().get(0) + ": " + e.getMessage());
        }
    }

    public static ChildProcess java(String name, String classPath, Class<?> main, Collection<String> arguments) {
        List<String> all = new ArrayList<>(List.of("-cp", classPath, main.getName()));
        all.addAll(arguments);
        return start(name, ChildProcess.jvm(all));
    }

    /** Runs a program to its end, which must be a success, and returns its output. */
    public static String run(Path directory, String... command) {
        try (ChildProcess program = start(directory, command)) {
            assertThat(program.end(END_LIMIT)).as(program::output).isZero();
            return program.output();
        }
    }
}
