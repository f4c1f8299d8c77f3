package io.gossipdiscovery.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.transport.Await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The application uses up something that the whole JVM shares. Each test has a JVM of its own. */
class StrainedJvmTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @RegisterExtension final Nodes nodes = new Nodes();
    @TempDir Path folder;

    @Test
    void futuresCompleteWhileTheCommonPoolIsFull() throws Exception {
        run(
                FullPool.class,
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                nodes.at("127.0.0.1"));
    }

    @Test
    void aNodeWorksAgainAfterTheHeapWasFull() throws Exception {
        GossipDiscovery peer = nodes.at("127.0.0.1");
        // Shows that the other node announces its instance, receives packets and learns of changes.
        peer.messaging()
                .answer(
                        "register if you list me",
                        name -> {
                            String id = new String(name, StandardCharsets.UTF_8);
                            if (!peer.catalog().routable("strained").isEmpty()) {
                                peer.register(Nodes.instance(id, "1"));
                            }
                            return null;
                        });

        run(FullHeap.class, "-Xmx32m", peer);
    }

    private void run(Class<?> main, String option, GossipDiscovery seed) throws Exception {
        Path output = folder.resolve("output");
        Process child =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                option,
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName(),
                                seed.self().address().toString())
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

    private static GossipDiscovery start(String seed) {
        return GossipDiscovery.start(
                GossipConfig.local().cluster("test").bind("127.0.0.1", 0).seeds(seed));
    }

    static final class FullPool {
        public static void main(String[] arguments) throws Exception {
            for (int i = 0; i < 2; i++) {
                ForkJoinPool.commonPool().execute(new Semaphore(0)::acquireUninterruptibly);
            }
            GossipDiscovery node = start(arguments[0]);
            node.joined().get(30, TimeUnit.SECONDS);
            node.register(Nodes.instance("strained", "1"));
            node.awaitVisible(1, LONG).get(30, TimeUnit.SECONDS);
            node.compareSettings(LONG).get(30, TimeUnit.SECONDS);
            node.drain(LONG).get(30, TimeUnit.SECONDS);
            node.leave(LONG).get(30, TimeUnit.SECONDS);
        }
    }

    static final class FullHeap {
        /** Longer than a probe interval, so that the node needs memory meanwhile. */
        private static final long FULL_NANOS = 1_500_000_000L;

        private static Object[] ballast;

        public static void main(String[] arguments) {
            GossipDiscovery node = start(arguments[0]);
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

        private static void awaitWorking(GossipDiscovery node, String service) {
            Await.until(
                    "the node learns of " + service,
                    () -> {
                        try {
                            node.messaging()
                                    .ask(
                                            "register if you list me",
                                            service.getBytes(StandardCharsets.UTF_8),
                                            Duration.ofMillis(200))
                                    .get(5, TimeUnit.SECONDS);
                        } catch (Exception e) {
                            return false; // the node is starting again
                        }
                        return !node.catalog().routable(service).isEmpty();
                    },
                    node::members);
        }
    }
}
