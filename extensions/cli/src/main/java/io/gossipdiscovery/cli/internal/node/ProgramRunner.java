package io.gossipdiscovery.cli.internal.node;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Runs the child program of {@code gossip run}, and forwards signals to it. Before a stop signal is
 * forwarded, the program's instance is drained so that callers move to other instances.
 */
final class ProgramRunner {
    private static final Logger log = LoggerFactory.getLogger(ProgramRunner.class);

    // The exit codes that shells use for a program that cannot be started or found.
    private static final int CANNOT_START = 126;
    private static final int NOT_FOUND = 127;

    /**
     * Matches the error ENOENT (no such file) in an exception message, whose format depends on the
     * Java version.
     */
    private static final Pattern NO_SUCH_FILE = Pattern.compile("error(=|: )2\\b");

    /** The polling interval while waiting for processes that the program has left behind. */
    private static final long LOOK_MILLIS = 50;

    /** How long to wait for leftover child processes if the program has exited on its own. */
    private static final long AFTER_CRASH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ProgramRegistration registration;
    private final Duration lastCalls;
    private final @Nullable Duration killAfter;

    /**
     * The queue of events, such as signals. Only the thread in {@link #run} handles them and
     * accesses the fields below.
     */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    /** The processes that the program has started. The set is updated once a second. */
    private final Set<ProcessHandle> descendants = new HashSet<>();

    private State state = State.RUNNING;

    private enum State {
        RUNNING,
        DRAINING,
        STOPPING
    }

    private interface Event {
        void happen(Process child) throws InterruptedException;
    }

    /**
     * Creates a runner without starting the program.
     *
     * @param lastCalls how long the program may still serve calls after its instance is announced
     *     as draining, before the program is sent the stop signal
     * @param killAfter how long the program may take to exit after the stop signal before it gets
     *     SIGKILL, or null for no limit
     */
    ProgramRunner(
            ProgramRegistration registration, Duration lastCalls, @Nullable Duration killAfter) {
        this.registration = registration;
        this.lastCalls = lastCalls;
        this.killAfter = killAfter;
    }

    /** Starts the program, waits for its end, and returns its exit code. */
    int run(ProcessBuilder command) throws InterruptedException {
        Process child;
        try {
            child = command.start();
        } catch (IOException e) {
            log.error("{}", e.getMessage());
            return NO_SUCH_FILE.matcher(String.valueOf(e.getMessage())).find()
                    ? NOT_FOUND
                    : CANNOT_START;
        }
        try {
            registration.startChecks();
            child.onExit().thenRun(() -> events.add(any -> {}));
            while (child.isAlive()) {
                descendants.removeIf(it -> !it.isAlive());
                // Record the descendants now, because they cannot be found after the program has
                // crashed.
                child.descendants().forEach(descendants::add);
                Event event = events.poll(1, TimeUnit.SECONDS);
                if (event != null) {
                    event.happen(child);
                }
            }
            registration.remove();
            stopDescendants(child);
            return child.exitValue();
        } finally {
            child.destroy();
        }
    }

    /**
     * Handles a signal that this process has received. Thread-safe.
     *
     * @param name such as {@code TERM}
     * @param hasReachedChild whether the program has received it too, so that it must not get it
     *     twice
     */
    void signal(String name, boolean hasReachedChild) {
        events.add(
                child -> {
                    if (!name.equals("TERM") && !name.equals("INT")) {
                        Processes.send(name, child.toHandle());
                    } else if (state == State.RUNNING && !hasReachedChild) {
                        drain(child, name);
                    } else {
                        stop(child, hasReachedChild ? null : name);
                    }
                });
    }

    private void drain(Process child, String signal) {
        state = State.DRAINING;
        child.descendants().forEach(descendants::add);
        log.info("Draining. The program gets SIG{} when callers use other instances", signal);
        Event drained =
                same -> {
                    if (state == State.DRAINING) {
                        stop(child, signal);
                    }
                };
        registration.drain(lastCalls).thenRun(() -> events.add(drained));
    }

    private void stop(Process child, @Nullable String signal) throws InterruptedException {
        registration.remove();
        child.descendants().forEach(descendants::add);
        if (signal != null) {
            Processes.send(signal, child.toHandle());
        }
        if (state != State.STOPPING && killAfter != null) {
            CompletableFuture.delayedExecutor(
                            killAfter.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> events.add(this::kill));
        }
        state = State.STOPPING;
    }

    private void kill(Process child) {
        log.warn("The program has not ended within --kill-after, and gets SIGKILL");
        child.descendants().forEach(descendants::add);
        child.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Stops the processes that the program has left behind. For example, a shell exits on SIGTERM
     * without stopping its child.
     */
    private void stopDescendants(Process child) throws InterruptedException {
        descendants.forEach(ProcessHandle::destroy);
        long crashNanos = System.nanoTime();
        while (descendants.stream().anyMatch(Processes::isRunning)
                && (state != State.RUNNING || System.nanoTime() - crashNanos < AFTER_CRASH_NANOS)) {
            Event event = events.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            if (event != null) {
                event.happen(child);
            }
        }
    }
}
