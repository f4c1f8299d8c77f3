package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.config.StartFailedException.Reason;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.Await;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.NeedsSeveralAddresses;
import io.gossipdiscovery.model.Address;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The application uses up something that the whole JVM shares. Each test has a JVM of its own. */
@Tag("slow")
class StrainedJvmTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @RegisterExtension final Nodes nodes = new Nodes();
    @TempDir Path folder;

    @Test
    void futuresCompleteWhileTheCommonPoolIsFull() throws Exception {
        run(
                FullPool.class,
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                nodes.start());
    }

    @Test
    void aNodeWorksAgainAfterTheHeapWasFull() throws Exception {
        RunningNode peer = nodes.start();
        // Shows that the other node registers its instance, receives packets and learns of changes.
        peer.messaging()
                .respond(
                        "register if you list me",
                        name -> {
                            String id = new String(name, StandardCharsets.UTF_8);
                            if (!peer.select("strained").entries().isEmpty()) {
                                peer.register(Nodes.instance(id, "1"));
                            }
                            return null;
                        });

        run(FullHeap.class, "-Xmx32m", peer);
    }

    @Test
    @NeedsSeveralAddresses
    void strangersCannotFillTheHeap() throws Exception {
        run(Strangers.class, "-Xmx32m", nodes.start());
    }

    @Test
    void aClosedNodeLeavesNoThread() throws Exception {
        run(Closing.class, "-Xmx32m", nodes.start());
    }

    @Test
    @Tag("linux")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test relies on the ulimit of Linux")
    void aStartWithoutFileDescriptorsSaysSo() throws Exception {
        List<String> limited = List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh");
        run(limited, FewFiles.class, "-Xmx32m", nodes.start());
    }

    private void run(Class<?> main, String option, RunningNode seed) throws Exception {
        run(List.of(), main, option, seed);
    }

    private void run(List<String> launcher, Class<?> main, String option, RunningNode seed)
            throws Exception {
        Path output = folder.resolve("output");
        List<String> command = new ArrayList<>(launcher);
        Collections.addAll(
                command,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                option,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                seed.self().address().toString());
        Process child =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            boolean hasEnded = child.waitFor(2, TimeUnit.MINUTES);
            assertThat(hasEnded && child.exitValue() == 0).as(Files.readString(output)).isTrue();
        } finally {
            child.destroyForcibly();
        }
    }

    private static RunningNode start(String seed) {
        return RunningNode.start(
                NodeConfig.local().cluster("test").bind("127.0.0.1", 0).seeds(seed));
    }

    static final class Strangers {
        public static void main(String[] arguments) throws Exception {
            RunningNode node = start(arguments[0]);
            Address address = node.self().address();
            byte[] frame = Frame.PACKET.wrap(ByteBuffer.allocate(256 * 1024)).array();
            List<Socket> sockets = new ArrayList<>();
            for (int i = 0; i < 256; i++) {
                InetAddress from = InetAddress.getByName("127.0.1." + (1 + i % 4));
                sockets.add(new Socket(address.inet(), address.port(), from, 0));
                try {
                    sockets.get(i).getOutputStream().write(frame, 0, 128 * 1024 + 8);
                } catch (SocketException e) {
                    // the node has closed it
                }
            }
            new NodeClient(NodeConfig.local().cluster("test")).members(address);
            assertThat(node.diagnostics().counters()).containsEntry("failures", 0L);
            assertThat(node.diagnostics().counters().get("rejected.capacity")).isPositive();
        }
    }

    /** Netty's global executor has a thread that would delay the end of the JVM. */
    static final class Closing {
        public static void main(String[] arguments) throws Exception {
            RunningNode node = start(arguments[0]);
            Await.until(
                    "it has used TCP",
                    () -> node.diagnostics().counters().get("lifelines.opened") > 0);
            node.close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !thread.isDaemon())
                    .containsExactly(Thread.currentThread());
        }
    }

    /** Uses all file descriptors, and frees one after each failed start. */
    static final class FewFiles {
        public static void main(String[] arguments) throws Exception {
            NodeConfig config = NodeConfig.local().cluster("test");
            try (RunningNode first = RunningNode.start(config)) {
                // Loads the classes of a start and of its failure, which needs file descriptors.
                NodeConfig taken = config.bind("127.0.0.1", first.self().address().port());
                assertThat(failureOfStart(taken)).isEqualTo(Reason.PORT_TAKEN);
            }
            List<Closeable> files = new ArrayList<>();
            List<Reason> failures = new ArrayList<>();
            try {
                while (true) {
                    files.add(new FileInputStream("/dev/null"));
                }
            } catch (IOException e) {
                Reason failure;
                do {
                    files.remove(0).close();
                    failure = failureOfStart(config);
                    failures.add(failure);
                } while (failure != null);
            }
            for (Closeable file : files) {
                file.close();
            }
            assertThat(failures).hasSizeGreaterThan(2).containsOnly(Reason.NO_SOCKETS, null);
        }

        private static Reason failureOfStart(NodeConfig config) {
            try {
                RunningNode.start(config).close();
                return null;
            } catch (StartFailedException e) {
                return e.reason();
            }
        }
    }

    static final class FullPool {
        public static void main(String[] arguments) throws Exception {
            for (int i = 0; i < 2; i++) {
                ForkJoinPool.commonPool().execute(new Semaphore(0)::acquireUninterruptibly);
            }
            RunningNode node = start(arguments[0]);
            node.joined().get(30, TimeUnit.SECONDS);
            node.register(Nodes.instance("strained", "1"));
            node.awaitVisible(1, LONG).get(30, TimeUnit.SECONDS);
            node.diagnostics().compareSettings().orElseThrow();
            node.drain(LONG).get(30, TimeUnit.SECONDS);
            node.leave(LONG).get(30, TimeUnit.SECONDS);
        }
    }

    static final class FullHeap {
        /** Longer than a probe interval, so that the node needs memory meanwhile. */
        private static final long FULL_NANOS = 1_500_000_000L;

        private static Object[] ballast;

        public static void main(String[] arguments) {
            RunningNode node = start(arguments[0]);
            node.register(Nodes.instance("strained", "1"));
            awaitWorking(node, "before");
            for (int round = 0; round < 2; round++) {
                fillHeap();
                awaitWorking(node, "after-" + round);
            }
        }

        private static void fillHeap() {
            long start = System.nanoTime();
            int size = 1 << 16;
            while (size > 1 || System.nanoTime() - start < FULL_NANOS) {
                try {
                    Object[] more = new Object[size];
                    more[0] = ballast;
                    ballast = more;
                } catch (OutOfMemoryError e) {
                    start = size > 1 ? System.nanoTime() : start;
                    size = Math.max(1, size / 16);
                }
            }
            ballast = null;
        }

        private static void awaitWorking(RunningNode node, String service) {
            Await.until(
                    "the node learns of " + service,
                    () -> {
                        try {
                            node.messaging()
                                    .query(
                                            "register if you list me",
                                            service.getBytes(StandardCharsets.UTF_8),
                                            Duration.ofMillis(200))
                                    .get(5, TimeUnit.SECONDS);
                        } catch (Exception e) {
                            return false; // the node is starting again
                        }
                        return !node.select(service).entries().isEmpty();
                    },
                    node::members);
        }
    }
}
