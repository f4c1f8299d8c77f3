package io.gossipdiscovery.cli.internal.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;

/** Receives signals. Uses reflection, because the compiler warns of {@code sun.misc.Signal}. */
final class Signals {
    private Signals() {}

    /**
     * Calls the handler in place of the JVM's reaction. Leaves out signals that this system lacks.
     *
     * @param names such as {@code TERM}. The handler gets the name, on a thread of its own
     */
    static void handle(Consumer<String> handler, String... names) {
        for (String name : names) {
            try {
                handle(name, () -> handler.accept(name));
            } catch (ReflectiveOperationException e) {
                if (!(e instanceof InvocationTargetException
                        && e.getCause() instanceof IllegalArgumentException)) {
                    throw new IllegalStateException(
                            "This Java lacks the module jdk.unsupported", e);
                }
            }
        }
    }

    private static void handle(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        // The JVM calls only the handler's one method, none of Object.
        Object proxy =
                Proxy.newProxyInstance(
                        Signals.class.getClassLoader(),
                        new Class<?>[] {handler},
                        (self, method, arguments) -> {
                            action.run();
                            return null;
                        });
        signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
    }
}
