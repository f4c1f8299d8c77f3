package io.gossipdiscovery.processes;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A process of a test, a demonstration or a benchmark. Its output goes to a consumer or to a log
 * file.
 */
public final class ChildProcess implements AutoCloseable {
    /** The option that gives another JVM the home of this one, where a loopback node keeps its key. */
    public static final String SAME_HOME = "-Duser.home=" + System.getProperty("user.home");

    private static final Duration END_LIMIT = Duration.ofSeconds(120);

    /**
     * The maximum time for a command that is {@linkplain #run run to its end}, which may have to
     * download.
     */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(10);

    /** {@code nft} and {@code ip} are often missing in the PATH of users other than root. */
    private static final List<String> ADDITIONAL_PATHS = List.of("/usr/sbin", "/sbin", "/usr/bin", "/bin");

    private final Process process;
    private final BufferedWriter commands;
    private final Optional<Path> log;

    /**
     * The result of a command.
     *
     * @param errors the standard error, which is empty if it is a part of the output
     */
    public record Result(int exitCode, String output, String errors) {}

    private ChildProcess(ProcessBuilder builder, Optional<Path> log) {
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.log = log;
        commands = process.outputWriter();
    }

    /** Starts a process. A thread passes each line of its standard output on. */
    public static ChildProcess start(List<String> command, Consumer<String> output) {
        ChildProcess child = new ChildProcess(
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT), Optional.empty());
        inBackground(() -> read(child.process, output));
        return child;
    }

    /**
     * Starts a process that writes both of its streams to a log. It is killed when this JVM ends.
     */
    public static ChildProcess start(ProcessBuilder builder, Path log) {
        ChildProcess child =
                new ChildProcess(builder.redirectErrorStream(true).redirectOutput(log.toFile()), Optional.of(log));
        Runtime.getRuntime().addShutdownHook(new Thread(child::kill));
        return child;
    }

    /**
     * Starts a process, and returns when it has printed the given line. Its later output is not
     * read.
     *
     * @throws IllegalStateException if the process ends first
     */
    public static ChildProcess startAndAwait(List<String> command, String line) {
        ChildProcess child = new ChildProcess(new ProcessBuilder(command).redirectErrorStream(true), Optional.empty());
        List<String> output = new ArrayList<>();
        if (child.process.inputReader().lines().peek(output::add).noneMatch(line::equals)) {
            throw new IllegalStateException(command + " did not start: " + String.join("\n", output));
        }
        return child;
    }

    /**
     * Starts a program that does not read its input. It ends at {@link #end}, or when this JVM
     * ends. If it leads a process group, so does the group. Its standard error is part of its
     * output.
     */
    public static ChildProcess startGuarded(List<String> command, Consumer<String> output) {
        // A signal such as Ctrl-C ends only the reading, because it may not reach the program.
        String guard = "\"$@\" 2>&1 & trap : INT TERM HUP; read line;" + " kill -s KILL -- -$! $! 2>/dev/null; wait";
        return start(
                Stream.concat(Stream.of("sh", "-c", guard, "sh"), command.stream())
                        .toList(),
                output);
    }

    /** Runs a command to its end. Its standard error is a part of its output. */
    public static Result run(String input, List<String> command) {
        return run(input, new ProcessBuilder(command).redirectErrorStream(true));
    }

    /** Runs a command to its end. */
    public static Result run(String input, ProcessBuilder builder) {
        try (ChildProcess child = new ChildProcess(builder, Optional.empty())) {
            CompletableFuture<String> output = readAll(child.process.getInputStream());
            CompletableFuture<String> errors = readAll(child.process.getErrorStream());
            try (OutputStream in = child.process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The command ended before it read everything. Its output says why.
            }
            return new Result(child.awaitEnd(RUN_LIMIT), output.join(), errors.join());
        }
    }

    /**
     * Runs a command and returns its output.
     *
     * @throws IllegalStateException if the command fails
     */
    public static String runOrFail(String input, List<String> command) {
        Result result = run(input, command);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(command + " failed with " + result.exitCode() + ": " + result.output());
        }
        return result.output();
    }

    public static Optional<Path> find(String tool) {
        Stream<String> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"));
        return Stream.concat(path, ADDITIONAL_PATHS.stream())
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, tool))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the path of a tool that must be installed. */
    public static String tool(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalStateException(name + " is not installed"))
                .toString();
    }

    /** Prepares a JVM that starts quickly, even beside several others on a small machine. */
    public static ProcessBuilder jvm(List<String> arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(java(), SAME_HOME, "-Xmx160m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        builder.command().addAll(arguments);
        // The user may have set the key and the seeds of a real cluster.
        builder.environment().keySet().removeIf(it -> it.startsWith("GOSSIP_"));
        return builder;
    }

    /** Returns the path of the JVM that runs this process. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static void inBackground(Runnable reading) {
        Thread reader = new Thread(reading, "child-output");
        reader.setDaemon(true);
        reader.start();
    }

    private static CompletableFuture<String> readAll(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                ChildProcess::inBackground);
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
        long before = System.nanoTime();
        process.toHandle().destroy(); // unlike Process.destroy(), this leaves the output open
        return before;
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
        runOrFail("", List.of("sh", "-c", "kill -" + name + " " + process.pid()));
        return before;
    }

    /** Returns the processes that this one has started, directly or indirectly. */
    public List<ProcessHandle> descendants() {
        return process.descendants().toList();
    }

    public long pid() {
        return process.pid();
    }

    /** Returns false on Windows, which has no signals. */
    public boolean canTerminate() {
        return process.supportsNormalTermination();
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

    /** Waits for the end of the process, and returns its exit code. */
    public int awaitEnd() {
        return awaitEnd(END_LIMIT);
    }

    private int awaitEnd(Duration limit) {
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                String output = log.isPresent() ? ":\n" + output() : "";
                throw new IllegalStateException("Process " + process.pid() + " does not end" + output);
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
