package io.gossipdiscovery.platform;

import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A platform that a script in the directory {@code lab} runs on this machine. */
final class Lab implements AutoCloseable {
    private final Process process;

    private Lab(Process process) {
        this.process = process;
    }

    static Command script(String name) {
        return Command.of(Path.of("lab", name).toAbsolutePath().toString());
    }

    /** Skips the current test if this machine cannot run the lab. */
    static void assumePossible(Command script) {
        try {
            script.run("check");
        } catch (Command.Failure e) {
            System.err.println("*** SKIPPED: a platform test, because " + e.reason());
            Assumptions.abort(e.reason());
        }
    }

    /** Returns when the lab is ready. It ends at the latest with this JVM. */
    static Lab start(Command script, String... arguments) {
        try {
            Process process =
                    new ProcessBuilder(script.with("start").with(arguments).words())
                            .redirectErrorStream(true)
                            .start();
            StringBuilder output = new StringBuilder();
            for (String line; (line = process.inputReader().readLine()) != null; ) {
                if (line.equals("ready")) {
                    return new Lab(process);
                }
                output.append('\n').append(line);
            }
            throw new IllegalStateException("The lab did not start:" + output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process.onExit().orTimeout(2, TimeUnit.MINUTES).join();
    }
}
