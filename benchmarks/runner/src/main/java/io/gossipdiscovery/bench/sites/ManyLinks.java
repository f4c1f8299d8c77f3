package io.gossipdiscovery.bench.sites;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.sites.Sites;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Real link nodes in one JVM, on loopback. Each is a site of its own, exports 50 invented services
 * with an ingress, and imports those of all others.
 */
final class ManyLinks {
    private static final String HOST = "127.0.0.1";
    private static final int FIRST_GOSSIP_PORT = 10_000;
    private static final int FIRST_LINK_PORT = 11_000;
    private static final List<String> SERVICES =
            IntStream.range(0, 50).mapToObj(number -> "service-" + number).toList();

    /**
     * The wait before the idle cost is measured. After the start, the links report that the
     * invented ingresses are unreachable, and the JIT compiler is busy. Both use CPU time.
     */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(90);

    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    private final int cells;
    private final List<RunningNode> nodes = new ArrayList<>();
    private final Path keys = Files.createTempDirectory("link-keys");

    private ManyLinks(int cells) throws IOException {
        this.cells = cells;
        keys.toFile().deleteOnExit();
    }

    /** The argument is the number of link nodes. */
    public static void main(String[] args) {
        try {
            new ManyLinks(Integer.parseInt(args[0])).run();
            System.exit(0);
        } catch (IOException | RuntimeException | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void run() throws IOException {
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        long heap = OwnJvm.usedHeap();
        List<SiteSettings> configs = new ArrayList<>();
        for (int cell = 0; cell < cells; cell++) {
            startNode(cell);
            configs.add(config(cell));
        }
        long begin = System.nanoTime();
        IntStream.range(0, cells)
                .forEach(cell -> LinkNode.start(nodes.get(cell), configs.get(cell)));
        int all = (cells - 1) * SERVICES.size();
        RealCluster.await(
                "each node has " + all + " imports",
                () -> nodes.stream().allMatch(node -> linkedImports(node.catalog()) == all),
                () -> nodes.stream().map(node -> linkedImports(node.catalog())).toList());
        OwnJvm.print("each has " + all + " imports after", "%.1f s", seconds(begin));
        RealCluster.pause(SETTLE_TIME);

        AtomicInteger incomplete = new AtomicInteger();
        for (RunningNode node : nodes) {
            node.watch(catalog -> incomplete.addAndGet(linkedImports(catalog) == all ? 0 : 1));
        }
        idle();
        OwnJvm.print(
                "one of them has",
                "%.1f threads, %.1f MB of heap",
                (double) (ManagementFactory.getThreadMXBean().getThreadCount() - threads) / cells,
                (OwnJvm.usedHeap() - heap) / 1e6 / cells);
        OwnJvm.print("a new instance is known in all other sites", "%s", changes());
        OwnJvm.print(
                "catalogs with a disconnected site or a missing import", "%d", incomplete.get());
    }

    private void startNode(int cell) {
        NodeConfig config =
                NodeConfig.lan()
                        .cluster(name(cell))
                        .key(Sites.key(name(cell)))
                        .bind(HOST, FIRST_GOSSIP_PORT + cell)
                        .seeds(HOST + ":" + (FIRST_GOSSIP_PORT + cell));
        RunningNode node = RunningNode.start(config);
        node.replace(List.of(), SERVICES.stream().map(it -> instance(it, 0)).toList());
        nodes.add(node);
    }

    private SiteSettings config(int cell) throws IOException {
        Map<String, String> site =
                Map.of(
                        "name",
                        name(cell),
                        "listen",
                        HOST + ":" + (FIRST_LINK_PORT + cell),
                        "address",
                        "https://{service}." + name(cell) + ".example.com");
        List<Map<String, String>> links = new ArrayList<>();
        String services = String.join(",", SERVICES);
        for (int other = 0; other < cells; other++) {
            if (other != cell) {
                String pair = Math.min(cell, other) + "-" + Math.max(cell, other);
                Path key = Files.writeString(keys.resolve(pair), Sites.key(pair));
                key.toFile().deleteOnExit();
                String url = "http://" + HOST + ":" + (FIRST_LINK_PORT + other);
                links.add(
                        Map.of(
                                "site",
                                name(other),
                                "key-file",
                                key.toString(),
                                "url",
                                url,
                                "export",
                                services,
                                "import",
                                services));
            }
        }
        return SiteSettings.parse(site, links);
    }

    private void idle() throws IOException {
        long bytes = loopbackBytes();
        Duration cpu = cpuTime();
        long begin = System.nanoTime();
        RealCluster.pause(IDLE_TIME);
        double nodeSeconds = seconds(begin) * cells;
        OwnJvm.print(
                "an idle one in a second",
                "%.1f ms of CPU; it sends %,.0f bytes",
                cpuTime().minus(cpu).toMillis() / nodeSeconds,
                (loopbackBytes() - bytes) / nodeSeconds);
    }

    /** Adds a second instance to one service after the other. */
    private Durations changes() {
        Durations times = new Durations();
        for (String service : SERVICES.stream().limit(Benchmark.repeats(10)).toList()) {
            String imported = ServiceName.inSite(service, name(0));
            long begin = System.nanoTime();
            nodes.get(0).register(instance(service, 1));
            RealCluster.await(
                    "all know the second instance of " + imported,
                    () -> nodes.stream().skip(1).allMatch(node -> hasTwo(node, imported)),
                    () -> nodes.get(1).catalog().all(imported));
            times.add(System.nanoTime() - begin);
            RealCluster.pause(Duration.ofMillis(300));
        }
        return times;
    }

    private static boolean hasTwo(RunningNode node, String service) {
        return node.catalog().all(service).stream().anyMatch(entry -> entry.instanceCount() == 2);
    }

    private static int linkedImports(Catalog catalog) {
        return catalog.sites().stream()
                .filter(site -> site.state() == SiteLink.State.LINKED)
                .mapToInt(site -> site.services().size())
                .sum();
    }

    private static Instance instance(String service, int number) {
        return Instance.of(service, service + "-" + number, HOST, 8080 + number);
    }

    private static String name(int cell) {
        return "cell-" + cell;
    }

    private static double seconds(long beginNanos) {
        return (System.nanoTime() - beginNanos) / 1e9;
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** Returns the bytes of this network namespace, with the headers of IP and TCP. */
    private static long loopbackBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/net/dev")).stream()
                .map(line -> line.strip().split("[: ]+"))
                .filter(words -> words[0].equals("lo"))
                .mapToLong(words -> Long.parseLong(words[1]))
                .sum();
    }
}
