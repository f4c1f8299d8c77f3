package io.gossipdiscovery.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.faults.RandomFaults;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The random seed alone decides what happens in a simulation. */
class DeterminismTest {
    @RandomSeeds(5)
    void equalSeedsGiveEqualRuns(long seed) {
        assertThat(run(seed)).isEqualTo(run(seed));
    }

    @Test
    void differentSeedsGiveDifferentRuns() {
        assertThat(run(1)).isNotEqualTo(run(2));
    }

    @RandomSeeds(5)
    void encryptionDoesNotChangeWhatHappens(long seed) {
        assertThat(changes(seed, SimSetup::encrypted)).isEqualTo(changes(seed, plain -> plain));
    }

    /** Returns all changes of members that the nodes saw while some of them crashed and left. */
    private static List<String> changes(long seed, UnaryOperator<SimSetup> encryption) {
        List<String> changes = new ArrayList<>();
        SimSetup setup = SimCluster.of(12)
                .seed(seed)
                .seeds(0, 1)
                .quality(LinkQuality.calm().withLoss(0.1))
                .traceListener(new TraceListener() {
                    @Override
                    public void memberChanged(int node, @Nullable Member before, @Nullable Member now) {
                        changes.add(node + ": " + before + " -> " + now);
                    }
                });
        SimCluster cluster = encryption.apply(setup).build();
        cluster.startAll();
        cluster.runFor(Duration.ofSeconds(10));
        cluster.crash(3);
        cluster.kill(4);
        cluster.leave(5);
        cluster.restart(6);
        cluster.runFor(Duration.ofSeconds(30));
        return changes;
    }

    /** Another JVM has other identity hashes, and another order of {@code Set.of}. */
    @Test
    @Tag("simulate")
    void anotherJvmGivesTheSameRun() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DeterminismTest.class.getName(),
                        "3")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.strip()).isEqualTo(Long.toHexString(run(3)));
    }

    /** Prints the fingerprint of a run. */
    public static void main(String[] arguments) {
        System.out.println(Long.toHexString(run(Long.parseLong(arguments[0]))));
    }

    private static long run(long seed) {
        SimCluster cluster =
                SimCluster.of(8).seed(seed).scenario("determinism").seeds(0, 1).build();
        cluster.startAll();
        RandomFaults faults = new RandomFaults(cluster, seed);
        faults.runFor(Duration.ofSeconds(60));
        faults.stop();
        cluster.runFor(Duration.ofSeconds(20));
        return cluster.fingerprint();
    }
}
