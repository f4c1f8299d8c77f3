package io.gossipdiscovery.cli.internal.node;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Process operations that the JDK does not provide, such as sending signals. */
final class Processes {
    // Positions in /proc/PID/stat, after the name of the program.
    private static final int STATE = 0;
    private static final int GROUP = 2;
    private static final int FOREGROUND_GROUP = 5;

    private Processes() {}

    /**
     * Wraps a command so that its process can receive SIGQUIT, which the JVM blocks for its child
     * processes. This needs GNU {@code env}; if that is not available, the command is returned
     * unchanged.
     */
    static List<String> withSigquit(List<String> command) throws InterruptedException {
        List<String> env = List.of("/usr/bin/env", "--default-signal=QUIT", "--");
        try {
            ProcessBuilder attempt = new ProcessBuilder(env.get(0), env.get(1), "true");
            // env would mistake a program name that contains '=' for a variable assignment.
            if (!command.get(0).contains("=") && attempt.start().waitFor() == 0) {
                return Stream.concat(env.stream(), command.stream()).toList();
            }
        } catch (IOException e) {
            // This system has no env program, so run the command directly.
        }
        return command;
    }

    /** Sends a signal such as {@code HUP}. If that is impossible, logs it. */
    static void send(String signal, ProcessHandle process) throws InterruptedException {
        if (signal.equals("TERM")) {
            process.destroy();
        } else if (process.isAlive()) {
            try {
                new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + process.pid())
                        .start()
                        .waitFor();
            } catch (IOException e) {
                LoggerFactory.getLogger(Processes.class)
                        .warn("The program does not get SIG{}, because that needs /bin/sh", signal);
            }
        }
    }

    /**
     * Returns whether a process is running. A zombie process, whose exit code has not been
     * collected, counts as ended.
     */
    static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && stat(process).filter(it -> it[STATE].equals("Z")).isEmpty();
    }

    /**
     * Returns whether this process runs in the foreground of a terminal. If so, Ctrl-C sends a
     * signal to its child processes as well as to this process.
     */
    static boolean isInForeground() {
        return stat(ProcessHandle.current())
                .map(it -> it[GROUP].equals(it[FOREGROUND_GROUP]) && !it[GROUP].equals("0"))
                .orElseGet(() -> System.console() != null);
    }

    /**
     * Returns the fields of {@code /proc/PID/stat} that follow the program name, or empty if the
     * file cannot be read, as on systems other than Linux.
     */
    private static Optional<String[]> stat(ProcessHandle process) {
        try {
            Path file = Path.of("/proc", String.valueOf(process.pid()), "stat");
            String line = Files.readString(file, StandardCharsets.ISO_8859_1);
            return Optional.of(line.substring(line.lastIndexOf(')') + 2).split(" "));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
