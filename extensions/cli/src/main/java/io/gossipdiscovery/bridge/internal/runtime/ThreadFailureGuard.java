package io.gossipdiscovery.bridge.internal.runtime;

/** Makes sure that no failure of the bridge's threads goes unnoticed. */
public final class ThreadFailureGuard {

    private ThreadFailureGuard() {}

    /**
     * Returns a task that reports its failure instead of throwing it. An executor would hide the
     * failure in a future, and would never run a periodic task again.
     */
    public static Runnable task(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                report(e);
            }
        };
    }

    /**
     * Reports a failure if the JVM may be unable to continue, such as an {@link OutOfMemoryError}.
     */
    public static void reportIfFatal(Throwable failure) {
        if (failure instanceof VirtualMachineError || failure.getCause() instanceof VirtualMachineError) {
            report(failure);
        }
    }

    /**
     * Passes a failure to the thread's uncaught exception handler. The command line's handler, for
     * example, exits after a fatal error.
     */
    private static void report(Throwable failure) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    }
}
