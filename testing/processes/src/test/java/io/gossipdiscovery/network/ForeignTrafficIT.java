package io.gossipdiscovery.network;

import static io.gossipdiscovery.network.TestCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.processes.ChildProcess;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Another program uses a port of the cluster and sends packets to the nodes. */
@RequiresNamespaces
@Tag("network")
class ForeignTrafficIT {
    private static final int FOREIGN = 100;
    private static final int NEW_NODE = NODES + 1;
    private static final int ROUNDS = 3;

    @RegisterExtension
    final TestCluster cluster = new TestCluster();

    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    @Test
    void foreignPacketsAreCountedAndDoNoHarm() throws InterruptedException {
        ChildProcess program = startForeignProgram();
        for (int round = 0; round < ROUNDS; round++) {
            program.send("");
            assertThat(nextLine()).isEqualTo("sent");
        }

        for (int node : cluster.nodes().nodes()) {
            awaitForeignPackets(node);
            assertThat(cluster.nodes().log().counter(node, Kind.FAILURES)).isZero();
        }
        cluster.assertNobodyDeclaredDead();
    }

    @Test
    void aNodeJoinsAlthoughOneOfItsSeedsIsAnotherProgram() throws InterruptedException {
        startForeignProgram();
        ChildProcess process = cluster.nodes().startProcess(1, List.of(FOREIGN, 1));
        cluster.nodes().startNodes(process, NEW_NODE, 1);
        cluster.nodes().awaitAllAlive();
        cluster.assertNobodyDeclaredDead();
    }

    private ChildProcess startForeignProgram() throws InterruptedException {
        long seed = Long.getLong("sim.seed", 1);
        System.out.println("Seed of the random bytes: " + seed);
        List<String> arguments = List.of("" + FOREIGN, "" + NODES, "" + seed);
        ChildProcess program = cluster.nodes().startProgram(ForeignProgram.class, arguments, output::add);
        assertThat(nextLine()).isEqualTo("started");
        return program;
    }

    private @Nullable String nextLine() throws InterruptedException {
        return output.poll(1, TimeUnit.MINUTES);
    }

    private void awaitForeignPackets(int node) {
        EventLog log = cluster.nodes().log();
        RealCluster.await(
                "node " + node + " has counted foreign packets",
                () -> {
                    cluster.nodes().processOf(node).send("counters " + node);
                    return log.counter(node, Kind.FOREIGN_PACKETS) > 0;
                },
                () -> log.counter(node, Kind.FOREIGN_PACKETS));
    }
}
