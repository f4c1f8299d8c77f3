package io.gossipdiscovery.platform;

import io.gossipdiscovery.processes.ChildProcess;
import org.jspecify.annotations.Nullable;

/**
 * What runs the containers of Compose, with the image loaded: a Docker engine, or else Podman in
 * the lab.
 *
 * @param host runs a program where the published ports are, after optional {@code NAME=value}
 *     arguments for its environment
 * @param program the command line for single containers
 * @param compose the command line of Compose
 */
record Engine(
        Command host,
        String program,
        Command compose,
        @Nullable ChildProcess lab) implements AutoCloseable {
    private static final Command LAB = Lab.script("podman");

    /** Skips the current test if there is no Docker engine, and the lab cannot run either. */
    static Engine open() {
        if (hasDocker()) {
            Command.of("docker").run("load", "--input", Image.archive().join());
            return new Engine(Command.of("env"), "docker", Command.of("docker", "compose"), null);
        }
        Lab.assumePossible(LAB);
        ChildProcess lab = Lab.start(LAB);
        LAB.run("load", Image.archive().join());
        return new Engine(LAB.with("run", "env"), "podman", Command.of("docker-compose"), lab);
    }

    private static boolean hasDocker() {
        try {
            Command.of("docker").run("info");
            return true;
        } catch (Command.Failure e) {
            return false;
        }
    }

    @Override
    public void close() {
        if (lab != null) {
            lab.end();
        }
    }
}
