package io.gossipdiscovery.internal.node.supervisor;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * Replaces the {@link ProtocolRuntime} of a node after a fatal error, and notices if it makes no
 * progress. Thread-safe.
 *
 * <p>The usual fatal error is an {@link OutOfMemoryError} that the application survives. Starting a
 * thread may be impossible at that point, so the supervisor starts its thread in advance.
 *
 * <p>The registered instances, the subscribers and the last catalog outlast a replacement, but the events of that
 * time are reported as lost. An event loop that is only stuck is reported, and not replaced.
 */
public final class Supervisor {
    /**
     * The interval at which the supervisor checks whether the event loop is stuck, and retries starting threads that
     * the JVM could not create. A fatal error wakes the supervisor immediately, regardless of this interval.
     */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The event loop counts as stuck if this many consecutive checks find the same timer overdue. A
     * single check is not enough, because timers are also overdue just after the whole process was
     * paused.
     */
    static final int CHECKS_UNTIL_STUCK = 3;

    /** Time before each attempt to start a new runtime. */
    private static final long RESTART_MILLIS = 1_000;

    /** Maximum time that {@link #close} waits for a running restart. */
    private static final long CLOSE_MILLIS = 2_000;

    private static final Logger log = BackgroundLog.getLogger(Supervisor.class);

    /**
     * The callbacks through which the supervisor restarts the node. They run on the supervisor's
     * thread, and the whole restart is retried if one throws.
     */
    public interface Owner {
        /**
         * Replaces the node's runtime (its event loop, sockets and protocol state) after a fatal
         * error. Abandons the work that was pending on the failed runtime, then creates and starts
         * a new one.
         */
        ProtocolRuntime replace(ProtocolRuntime failed);

        /**
         * Called once the {@link ProtocolRuntime} that {@link #replace} created accepts commands,
         * so that the owner can pass the node's state to it.
         */
        void replaced();

        /** Called after each check of the runtime, about every five seconds. Must not block. */
        default void checked() {}
    }

    private final Owner owner;
    private final Thread thread = new Thread(this::supervise);
    private volatile ProtocolRuntime runtime;
    private volatile boolean isClosed;
    private volatile int overdueChecks;
    private long overdueNanos;
    private boolean hasLoggedFailure;
    private boolean hasLoggedFailedRestart;

    public Supervisor(ProtocolRuntime first, Owner owner) {
        this.runtime = first;
        this.owner = owner;
    }

    /**
     * Starts the node's initial {@link ProtocolRuntime}, which runs the gossip protocol, and the
     * thread that replaces the runtime if it fails.
     */
    public void start(List<MetadataRecord> records) {
        thread.setName("gossip-supervisor-" + runtime.transport().port());
        thread.setDaemon(true);
        runtime.eventLoop().setSupervisor(thread);
        runtime.start(records);
        thread.start();
    }

    /** Returns the current runtime, which may have failed. */
    public ProtocolRuntime runtime() {
        return runtime;
    }

    /**
     * Queues a command for the {@link ProtocolRuntime} that currently runs the gossip protocol. If
     * that runtime has failed or stopped, ignores the command and returns false.
     */
    public boolean command(ProtocolRuntime.Command command) {
        return runtime.command(command);
    }

    /**
     * Restarts the runtime although it has not failed, so that the node can advertise a different
     * address. The restart is asynchronous.
     */
    public void renew() {
        runtime.eventLoop().failedFatally(new Renewal());
    }

    /**
     * A marker that {@link #renew} reports as if it were a fatal error, in order to restart a
     * runtime that has not failed.
     */
    private static final class Renewal extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Returns a description of the failure if the runtime has crashed or is stuck, or empty if it
     * is working.
     */
    public Optional<String> failure() {
        Throwable error = runtime.eventLoop().fatalError();
        if (error != null && !(error instanceof Renewal)) {
            return Optional.of("The node has failed, and is trying to start again: " + error);
        }
        return overdueChecks >= CHECKS_UNTIL_STUCK
                ? Optional.of("The thread of the node is stuck, or gets no CPU time")
                : Optional.empty();
    }

    private void supervise() {
        while (!isClosed) {
            try {
                DaemonThreads.startWaiting();
                if (runtime.eventLoop().fatalError() == null) {
                    LockSupport.parkNanos(CHECK_NANOS);
                    // Clear the interrupt flag, because parking returns immediately while it is
                    // set.
                    Thread.interrupted();
                    checkProgress();
                    owner.checked();
                } else {
                    restart();
                }
            } catch (Throwable e) { // includes a further OutOfMemoryError
                logFailedRestart(e);
            }
        }
    }

    synchronized void checkProgress() {
        long dueNanos = runtime.dueNanos();
        boolean isOverdue = dueNanos != Timers.NO_DEADLINE && System.nanoTime() - dueNanos > 0;
        boolean wasStuck = overdueChecks >= CHECKS_UNTIL_STUCK;
        overdueChecks = !isOverdue ? 0 : dueNanos == overdueNanos ? overdueChecks + 1 : 1;
        overdueNanos = dueNanos;
        if (overdueChecks == CHECKS_UNTIL_STUCK) {
            log.error(
                    "The event loop of this node has been stuck for 10 s. The node receives no updates, and other nodes treat it as suspect",
                    BackgroundLog.stackOf(runtime.eventLoop().stackTrace().toArray(StackTraceElement[]::new)));
        } else if (wasStuck && overdueChecks < CHECKS_UNTIL_STUCK) {
            log.info("The event loop of this node is no longer stuck");
        }
    }

    private void restart() throws InterruptedException {
        ProtocolRuntime failed = runtime;
        boolean isRenewal = failed.eventLoop().fatalError() instanceof Renewal;
        // Pause before restarting after a crash or a failed restart. A deliberate restart to change
        // the advertised address (a renewal) begins immediately.
        if ((!isRenewal || hasLoggedFailedRestart) && !pause()) {
            return;
        }
        failed.transport().close();
        if (!failed.eventLoop().closeAfterFailure()) {
            throw new IllegalStateException("The thread of the failed event loop has not terminated");
        }
        if (!hasLoggedFailure && !isRenewal) {
            log.error(
                    "This node has failed. It keeps the instances that it knows, and starts again",
                    failed.eventLoop().fatalError());
            hasLoggedFailure = true;
        }
        ProtocolRuntime next = owner.replace(failed);
        next.eventLoop().setSupervisor(thread);
        overdueChecks = 0;
        runtime = next;
        try {
            owner.replaced();
        } catch (RuntimeException | Error e) {
            next.eventLoop().failedFatally(e);
            throw e;
        } finally {
            if (isClosed) {
                next.close();
            }
        }
        if (hasLoggedFailure) {
            log.warn(
                    "This node has started again, and its instances get calls again. If the error has also ended threads of the application, restart the application");
        }
        hasLoggedFailure = false;
        hasLoggedFailedRestart = false;
    }

    /**
     * Waits before a restart. Returns false if this supervisor is closed. It allocates nothing, so
     * it works while the heap is exhausted.
     */
    private boolean pause() {
        long endNanos = System.nanoTime() + RESTART_MILLIS * 1_000_000;
        while (!isClosed && endNanos - System.nanoTime() > 0) {
            Thread.interrupted();
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
        return !isClosed;
    }

    private void logFailedRestart(Throwable cause) {
        try {
            if (!hasLoggedFailedRestart && !isClosed && runtime.eventLoop().fatalError() != null) {
                log.error(
                        "This node has failed and cannot start again. It learns of no changes, and gets no calls. It tries again each second",
                        cause);
                hasLoggedFailedRestart = true;
            }
        } catch (Throwable e) {
            // Logging failed as well. The next restart attempt tries again.
        }
    }

    /** Ends the supervision and closes the runtime. */
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        ProtocolRuntime last = runtime;
        last.close();
        try {
            if (!last.eventLoop().isCurrentThread()) {
                thread.join(CLOSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
