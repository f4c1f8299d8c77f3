package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.config.StartFailedException.Reason;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.NeedsSeveralAddresses;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The application uses up something that the whole JVM shares. Each test has a JVM of its own. */
@Tag("slow")
class StrainedJvmTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static String classPath;

    @RegisterExtension
    final Nodes nodes = new Nodes();

    @TempDir
    Path folder;

    /**
     * Packs the folders of the class path into jars, as an application has them. Loading a class
     * from a folder needs a file descriptor, and the JVM never tries again if that has failed.
     */
    @BeforeAll
    static void packClasses(@TempDir Path jars) {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        List<String> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (new File(entry).isDirectory()) {
                String jar = jars.resolve(entries.size() + ".jar").toString();
                assertThat(tool.run(System.out, System.err, "cf", jar, "-C", entry, "."))
                        .isZero();
                entries.add(jar);
            } else {
                entries.add(entry);
            }
        }
        classPath = String.join(File.pathSeparator, entries);
    }

    @Test
    void futuresCompleteWhileTheCommonPoolIsFull() throws Exception {
        run(FullPool.class, "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2", nodes.start());
    }

    @Test
    void aNodeWorksAgainAfterTheHeapWasFull() throws Exception {
        Node peer = nodes.start();
        // Shows that the other node registers its instance, receives packets and learns of changes.
        peer.messaging().respond("register if you list me", name -> {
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

    @Test
    @Tag("linux")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test relies on the ulimit of Linux")
    void aRestartSurvivesAShortageOfFileDescriptorsAtEachStep() throws Exception {
        List<String> limited = List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh");
        run(limited, RestartWithFewFiles.class, "-Xmx32m", nodes.start());
    }

    /** A limit of processes would not apply to root, so the stacks fill the address space. */
    @Test
    @Tag("linux")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test relies on the ulimit of Linux")
    void aNodeSurvivesARealLimitOfThreads() throws Exception {
        Node peer = nodes.start();
        peer.messaging().subscribe("starved", any -> peer.register(Nodes.instance("new", "1")));
        String limit = "ulimit -v 12000000 && MALLOC_ARENA_MAX=1 JDK_JAVA_OPTIONS=-Xss256m exec \"$@\"";
        run(List.of("sh", "-c", limit, "sh"), FewThreads.class, "-Xmx32m", peer);
    }

    @Test
    void theSessionsOfManyPodsNeedAtMostEightMegabytes() throws Exception {
        run(ManySessions.class, "-Xmx64m", nodes.start());
    }

    @Test
    @Tag("release")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test counts the files in /proc")
    void podsThatHaveGoneLeaveNoThreadNoFileAndLittleHeap() throws Exception {
        run(Churn.class, "-Xmx64m", nodes.start());
    }

    private void run(Class<?> main, String option, Node seed) throws Exception {
        run(List.of(), main, option, seed);
    }

    private void run(List<String> launcher, Class<?> main, String option, Node seed) throws Exception {
        Path output = folder.resolve("output");
        List<String> command = new ArrayList<>(launcher);
        Collections.addAll(
                command,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.home=" + System.getProperty("user.home"),
                option,
                "-XX:+UseSerialGC",
                "-XX:MarkSweepDeadRatio=0", // otherwise, up to 5 % of the heap stays garbage that counts as used
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                main.getName(),
                seed.self().address().toString());
        Process child = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            // This only ends a child that hangs. Churn needs about two minutes.
            boolean hasEnded = child.waitFor(5, TimeUnit.MINUTES);
            assertThat(hasEnded)
                    .as("The child hangs: %s", Files.readString(output))
                    .isTrue();
            assertThat(child.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    private static Node start(String seed) {
        return Node.start(
                NodeConfig.local().cluster("test").bind("127.0.0.1", 0).seeds(seed));
    }

    static final class Strangers {
        public static void main(String[] arguments) throws Exception {
            Node node = start(arguments[0]);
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
            await("the node answers").until(() -> answers(address));
            assertThat(node.diagnostics().counters()).containsEntry("failures", 0L);
            assertThat(node.diagnostics().counters().get("rejected.capacity")).isPositive();
        }

        /** On a busy machine, reading the strangers' bytes takes longer than a client waits. */
        private static boolean answers(Address node) {
            try {
                new NodeClient(NodeConfig.local().cluster("test")).members(node);
                return true;
            } catch (SocketTimeoutException e) {
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Netty's global executor has a thread that would delay the end of the JVM. */
    static final class Closing {
        public static void main(String[] arguments) throws Exception {
            Node node = start(arguments[0]);
            await("it has used TCP").until(() -> node.diagnostics().counters().get("lifelines.opened") > 0);
            node.close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !thread.isDaemon())
                    .containsExactly(Thread.currentThread());
        }
    }

    /** Uses all file descriptors, and frees one after each failed start. */
    static final class FewFiles {
        public static void main(String[] arguments) throws Exception {
            // With a key, the start reads no key file before it opens its sockets.
            NodeConfig config = NodeConfig.local().cluster("test").key(EncryptionKey.generate());
            try (Node first = Node.start(config)) {
                // Loads the classes of a start and of its failure, which needs file descriptors.
                NodeConfig taken =
                        config.bind("127.0.0.1", first.self().address().port());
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
                    failure = failureOfStart(config);
                    failures.add(failure);
                    files.remove(0).close();
                } while (failure != null);
            }
            for (Closeable file : files) {
                file.close();
            }
            assertThat(failures).hasSizeGreaterThan(3).containsOnly(Reason.NO_SOCKETS, null);
        }

        private static Reason failureOfStart(NodeConfig config) {
            try {
                Node.start(config).close();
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
            Node node = start(arguments[0]);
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
            Node node = start(arguments[0]);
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

        private static void awaitWorking(Node node, String service) {
            await("the node learns of " + service).until(() -> {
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
            });
        }
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static int openFiles() {
        return new File("/proc/self/fd").list().length;
    }

    private static List<String> gossipThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(it -> it.startsWith("gossip"))
                .toList();
    }

    /** Waits until only the event loop and the supervisor of each node are left. */
    private static void awaitIdleThreadsEnded(int nodes) {
        await("the idle threads end").until(StrainedJvmTest::gossipThreads, actual -> actual.size() == 2 * nodes);
    }

    static final class FewThreads {
        public static void main(String[] arguments) throws Exception {
            Node node = start(arguments[0]);
            NodeId first = node.self();
            Set<String> watched = ConcurrentHashMap.newKeySet();
            node.watch(catalog -> watched.addAll(catalog.services()));
            node.joined().get(30, TimeUnit.SECONDS);
            awaitIdleThreadsEnded(1);

            // The reserve leaves the JVM room for its own needs, but not for another stack.
            Semaphore reserved = new Semaphore(0);
            Thread reserve = occupy(reserved, 64);
            Semaphore shortage = new Semaphore(0);
            fill(shortage, 128);
            reserved.release();
            reserve.join();
            fill(shortage, 256);

            node.messaging().publish("starved", new byte[0]);
            Nodes.awaitListed(node, "new", "1");
            assertThat(watched).isEmpty();

            shortage.release(1_000);
            await("the watcher catches up").until(() -> watched.contains("new"));
            assertThat(node.self()).as("without a restart").isEqualTo(first);
            assertThat(node.diagnostics().counters()).containsEntry("failures", 0L);
        }

        private static void fill(Semaphore end, long megabytes) {
            try {
                while (true) {
                    occupy(end, megabytes);
                }
            } catch (OutOfMemoryError e) {
                // the limit is reached
            }
        }

        private static Thread occupy(Semaphore end, long megabytes) {
            Thread thread = new Thread(null, end::acquireUninterruptibly, "filler", megabytes << 20);
            thread.setDaemon(true);
            thread.start();
            return thread;
        }
    }

    /** Uses all file descriptors during a restart, and frees one after each attempt. */
    static final class RestartWithFewFiles {
        private static volatile boolean mayBind = true;
        private static volatile Thread supervisor;

        public static void main(String[] arguments) throws Exception {
            Network network = (loop, ip, port) -> {
                if (!mayBind) {
                    supervisor = Thread.currentThread();
                    throw new IOException("a test");
                }
                return Network.SOCKETS.bind(loop, ip, port);
            };
            SwimListener failing = new SwimListener() {
                @Override
                public void eventReceived(UserEvent event) {
                    throw new OutOfMemoryError("a test");
                }
            };
            NodeConfig config =
                    NodeConfig.local().cluster("test").bind("127.0.0.1", 0).seeds(List.of());
            Node node = Node.start(config, List.of(), network, failing);
            NodeId first = node.self();
            ManagementFactory.getThreadMXBean().getThreadCount(); // opens the JDK's libraries
            int before = openFiles();
            mayBind = false;
            node.messaging().publish("fail", new byte[0]);
            await("a restart has failed").until(() -> supervisor != null);
            awaitAttempt();

            List<Closeable> files = new ArrayList<>();
            try {
                while (true) {
                    files.add(new FileInputStream("/dev/null"));
                }
            } catch (IOException e) {
                mayBind = true;
            }
            int attempts = 0;
            for (; node.diagnostics().failure().isPresent(); attempts++) {
                files.remove(0).close();
                awaitAttempt();
            }
            for (Closeable file : files) {
                file.close();
            }

            assertThat(attempts).isGreaterThan(2);
            node.register(Nodes.instance("strained", "1"));
            await("it has a new id").until(() -> !node.self().equals(first));
            assertThat(node.self().address()).isEqualTo(first.address());
            await("no file is left open").until(() -> openFiles() <= before);
            assertThat(new NodeClient(config).members(first.address())).isNotNull();
        }

        /** Waits until the supervisor has ended its present pause, and has begun the next one. */
        private static void awaitAttempt() {
            LongSupplier pauses = () -> ManagementFactory.getThreadMXBean()
                    .getThreadInfo(supervisor.getId())
                    .getWaitedCount();
            await("it pauses").until(RestartWithFewFiles::isPausing);
            long before = pauses.getAsLong();
            await("it pauses again").until(() -> pauses.getAsLong() > before && isPausing());
        }

        private static boolean isPausing() {
            return Stream.of(supervisor.getStackTrace())
                    .anyMatch(it -> it.getMethodName().equals("parkNanos"));
        }
    }

    static final class ManySessions {
        public static void main(String[] arguments) {
            KeyRing keys = KeyRing.parse(List.of(EncryptionKey.generate()), "test");
            Random random = new Random(1);
            PacketCipher receiver = new PacketCipher("test", keys, random);
            long before = usedHeap();
            for (int pod = 0; pod < 20_000; pod++) {
                PacketCipher sender = new PacketCipher("test", keys, random);
                Address address = Address.of("10.0." + pod / 250 + "." + pod % 250, 7946);
                for (TransportKind kind : TransportKind.values()) {
                    PacketWriter writer = new PacketWriter("test", 1400);
                    writer.begin(new NodeId(address, 1), 1, new Message.Ping(1, 2, 0));
                    receiver.decrypt(kind, sender.encrypt(kind, writer.finish()));
                }
            }
            assertThat(usedHeap() - before).isLessThan(8_000_000);
            Reference.reachabilityFence(receiver);
        }
    }

    /** Every other pod leaves, and the rest is killed. */
    static final class Churn {
        private static final int PODS = 100;
        private static final int STAYING = 3;

        /** The bounded tables of sessions, former members and history are still filling. */
        private static final int BYTES_PER_POD = 4_096;

        private static final NodeConfig CONFIG = NodeConfig.local()
                .cluster("churn")
                .bind("127.0.0.1", 0)
                .security(NodeConfig.lan().security().withKeys(List.of(EncryptionKey.generate())))
                .with(Setting.FORGET_AFTER, Duration.ofSeconds(10));

        public static void main(String[] arguments) {
            Node node = Node.start(CONFIG.seeds(List.of()));
            for (int i = 1; i < STAYING; i++) {
                Node.start(CONFIG.seeds(node.self().address().toString()));
            }
            node.watch(catalog -> {});
            batch(node);
            long heap = usedHeap();
            int files = openFiles();

            batch(node);

            await("no file is left open").until(() -> openFiles() <= files);
            long growth = usedHeap() - heap;
            assertThat(growth).isLessThan(STAYING * PODS * BYTES_PER_POD);
        }

        private static void batch(Node node) {
            for (int i = 0; i < PODS; i++) {
                Node pod = Node.start(CONFIG.seeds(node.self().address().toString()));
                String id = "pod-" + pod.self().generation();
                pod.register(Instance.of(
                        "orders", id, "127.0.0.1", pod.self().address().port()));
                await("the pod is listed").until(() -> Nodes.ids(node, "orders").contains(id));
                if (i % 2 == 0) {
                    pod.leave(Duration.ofMillis(100)).join();
                }
                pod.close();
                node.checkNow(pod.self().address());
                await("the pod is gone")
                        .until(() -> node.select("orders").entries().isEmpty());
            }
            await("the pods are forgotten").until(node::members, actual -> actual.size() == STAYING);
            awaitIdleThreadsEnded(STAYING);
        }
    }
}
