package io.gossipdiscovery.platform;

import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes of the tests, with the image loaded: the one that {@code KUBECONFIG} names, or
 * else the lab.
 *
 * @param script does what {@code kubectl} cannot, see the README of this module
 */
record Cluster(Command kubectl, Command script, @Nullable ChildProcess lab) implements AutoCloseable {
    private static final Command LAB = Lab.script("kubernetes");

    /** Skips the current test if there is no cluster, and the lab cannot run either. */
    static void assumePossible() {
        if (!isGiven()) {
            Lab.assumePossible(LAB);
        }
    }

    static Cluster open() {
        Cluster cluster = isGiven() ? given() : startLab();
        cluster.script.run("load", Image.archive().join());
        return cluster;
    }

    /** Runs shell commands whose {@code kubectl} reaches this cluster, and returns their output. */
    String shell(Path directory, String commands) {
        Command env = lab == null ? Command.of("env") : LAB.with("run", "env");
        return env.run("--chdir=" + directory.toAbsolutePath(), "bash", "-e", "-o", "pipefail", "-c", commands);
    }

    private static boolean isGiven() {
        return !System.getenv().getOrDefault("KUBECONFIG", "").isEmpty();
    }

    private static Cluster given() {
        String script = System.getenv().getOrDefault("CLUSTER_SCRIPT", "");
        if (script.isEmpty()) {
            throw new IllegalStateException(
                    "KUBECONFIG is set. To test in that cluster, also set CLUSTER_SCRIPT, as testing/platform-tests/README.md describes. To use the lab, unset KUBECONFIG.");
        }
        return new Cluster(
                Command.of("kubectl"),
                Command.of(Path.of(script).toAbsolutePath().toString()),
                null);
    }

    private static Cluster startLab() {
        // The image is built while the lab starts.
        CompletableFuture<String> archive = Image.archive();
        ChildProcess lab = Lab.start(LAB, System.getProperty("platform.family", "ipv4"));
        archive.join();
        return new Cluster(LAB.with("run", "kubectl"), LAB, lab);
    }

    @Override
    public void close() {
        if (lab != null) {
            lab.end();
        }
    }
}
