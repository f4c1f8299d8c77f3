package io.gossipdiscovery.cli.internal;

/**
 * Exits the process after an error such as {@link OutOfMemoryError}, so that its supervisor
 * restarts it. This replaces {@code -XX:+ExitOnOutOfMemoryError}, which a jar cannot set. Netty and
 * the node log such errors instead of throwing them, so {@link Log} also passes logged errors to
 * this class.
 */
public final class FatalErrors {

    /** The exit code of the JVM's own option {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int EXIT_CODE = 3;

    private static volatile boolean isEnabled;

    private FatalErrors() {}

    /** From now on, a fatal error on any thread ends the process. */
    public static void endProcess() {
        isEnabled = true;
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            check(error);
            error.printStackTrace();
        });
    }

    static void check(Throwable error) {
        if (isEnabled && (error instanceof VirtualMachineError || error.getCause() instanceof VirtualMachineError)) {
            try {
                System.err.println("The agent ends because of a fatal error. If the heap is full, raise -Xmx.");
                error.printStackTrace();
            } finally {
                Runtime.getRuntime().halt(EXIT_CODE);
            }
        }
    }
}
