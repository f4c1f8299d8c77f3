package io.gossipdiscovery.network;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A process of a test or a benchmark. Its output goes to a consumer or to a log file. */
public final class ChildProcess implements AutoCloseable {
    private static final Duration END_LIMIT = Duration.ofSeconds(120);

    private final Process process;
    private final BufferedWriter commands;
    private final Optional<Path> log;

    private ChildProcess(Process process, Optional<Path> log) {
        this.process = process;
        this.log = log;
        commands = process.outputWriter();
    }

    /** Starts a process. A thread passes each line of its standard output on. */
    public static ChildProcess start(List<String> command, Consumer<String> output) {
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            Thread reader = new Thread(() -> read(process, output), "output-" + process.pid());
            reader.setDaemon(true);
            reader.start();
            return new ChildProcess(process, Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a process that writes both of its streams to a log. It is killed when this JVM ends.
     */
    public static ChildProcess start(ProcessBuilder builder, Path log) throws IOException {
        Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return new ChildProcess(process, Optional.of(log));
    }

    /**
     * Starts a program that does not read its input. It ends at {@link #end}, or when this JVM
     * ends. If it leads a process group, so does the group. Its standard error is part of its
     * output.
     */
    public static ChildProcess startGuarded(List<String> command, Consumer<String> output) {
        // A signal such as Ctrl-C ends only the reading, because it may not reach the program.
        String guard =
                "\"$@\" 2>&1 & trap : INT TERM HUP; read line;"
                        + " kill -s KILL -- -$! $! 2>/dev/null; wait";
        return start(
                Stream.concat(Stream.of("sh", "-c", guard, "sh"), command.stream()).toList(),
                output);
    }

    /** Returns the path of the JVM that runs this process. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static void read(Process process, Consumer<String> output) {
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(output);
        } catch (IOException | UncheckedIOException e) {
            // The process was killed while it printed.
        }
    }

    /** Returns what the process has written to its log so far. */
    public String output() {
        try {
            return new String(Files.readAllBytes(log.orElseThrow()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void send(String command) {
        try {
            commands.write(command);
            commands.newLine();
            commands.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGKILL. Returns the time just before. */
    public long kill() {
        long before = System.nanoTime();
        process.destroyForcibly();
        return before;
    }

    /** Sends SIGSTOP, which freezes the process. Returns the time just before. */
    public long freeze() {
        return signal("STOP");
    }

    /** Sends SIGCONT, which lets a frozen process continue. Returns the time just before. */
    public long resume() {
        return signal("CONT");
    }

    /** Sends SIGTERM. Returns the time just before. */
    public long terminate() {
        return signal("TERM");
    }

    /**
     * Sends SIGTERM, or kills the process on Windows. Waits for the end and returns the exit code.
     */
    public int stop(Duration limit) {
        process.destroy();
        return awaitEnd(limit);
    }

    private long signal(String name) {
        long before = System.nanoTime();
        Shell.runOrFail("", List.of("sh", "-c", "kill -" + name + " " + process.pid()));
        return before;
    }

    /** Returns the processes that this one has started, directly or indirectly. */
    public List<ProcessHandle> descendants() {
        return process.descendants().toList();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the processor time that the process has used so far. */
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Closes the standard input, which ends the program, and waits until it has ended. */
    public void end() {
        end(END_LIMIT);
    }

    /** Closes the standard input, waits for the end of the process and returns its exit code. */
    public int end(Duration limit) {
        try {
            commands.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return awaitEnd(limit);
    }

    public void awaitEnd() {
        awaitEnd(END_LIMIT);
    }

    private int awaitEnd(Duration limit) {
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                String output = log.isPresent() ? ":\n" + output() : "";
                throw new IllegalStateException(
                        "Process " + process.pid() + " does not end" + output);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Kills the process and its descendants, such as the workers of nginx, and waits for its end.
     */
    @Override
    public void close() {
        List<ProcessHandle> descendants = isAlive() ? descendants() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        awaitEnd();
    }
}
