package io.gossipdiscovery.registries.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Another program. The test is skipped if it is not on the PATH. */
final class Program implements AutoCloseable {
    private final Path log;
    private final Process process;

    Program(Path directory, String... command) throws IOException {
        log = Files.createTempFile(directory, "output", ".log");
        process = start(new ProcessBuilder(command).directory(directory.toFile()));
    }

    private Process start(ProcessBuilder builder) {
        try {
            return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        } catch (IOException e) {
            return abort("needs the program " + builder.command().get(0));
        }
    }

    /** Runs a program to its end, and returns its output. */
    static String run(Path directory, String... command) throws Exception {
        try (Program program = new Program(directory, command)) {
            assertThat(program.process.waitFor(2, TimeUnit.MINUTES)).as("has ended").isTrue();
            assertThat(program.process.exitValue()).as(program.output()).isZero();
            return program.output();
        }
    }

    /** For programs that cannot take port 0. */
    static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    /** Returns the words of the last line that begins with the prefix, without that. */
    List<String> lastWords(String prefix) throws IOException {
        return output().lines()
                .filter(line -> line.startsWith(prefix))
                .reduce((earlier, later) -> later)
                .map(line -> List.of(line.substring(prefix.length()).strip().split(" ")))
                .orElse(List.of());
    }

    @Override
    public void close() throws IOException {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        System.out.println(output());
    }
}
