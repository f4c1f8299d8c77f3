package io.gossipdiscovery.platform;

import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** A platform that a script in the directory {@code lab} runs on this machine. */
final class Lab {
    private Lab() {}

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
    static ChildProcess start(Command script, String... arguments) {
        return ChildProcess.startAndAwait(script.with("start").with(arguments).words(), "ready");
    }
}
