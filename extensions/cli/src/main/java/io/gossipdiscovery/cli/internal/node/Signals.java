package io.gossipdiscovery.cli.internal.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Receives signals. Uses reflection, because the compiler warns of {@code sun.misc.Signal}. */
final class Signals {
    private Signals() {}

    /**
     * Installs a handler in place of the JVM's default signal handling. Signals that this system
     * lacks are skipped.
     *
     * @param handler runs on a separate thread for each signal
     * @param names signal names such as {@code TERM}
     */
    static void handle(Runnable handler, String... names) {
        for (String name : names) {
            try {
                install(name, handler);
            } catch (ReflectiveOperationException e) {
                if (!(e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException)) {
                    throw new IllegalStateException("This Java lacks the module jdk.unsupported", e);
                }
            }
        }
    }

    private static void install(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        // The proxy need not check which method is called, because the JVM only ever calls
        // SignalHandler.handle.
        Object proxy = Proxy.newProxyInstance(
                Signals.class.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
                    action.run();
                    return null;
                });
        signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
    }
}
