package io.gossipdiscovery.network;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A process that reads commands from its standard input, one per line, and prints lines. */
public final class ChildProcess implements AutoCloseable {
    private static final Duration END_LIMIT = Duration.ofSeconds(120);

    private final Process process;
    private final BufferedWriter commands;

    private ChildProcess(Process process) {
        this.process = process;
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
            return new ChildProcess(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        try {
            commands.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitEnd();
    }

    public void awaitEnd() {
        try {
            if (!process.waitFor(END_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("Process " + process.pid() + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        awaitEnd();
    }
}
