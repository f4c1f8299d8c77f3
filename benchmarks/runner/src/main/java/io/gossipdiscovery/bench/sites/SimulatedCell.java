package io.gossipdiscovery.bench.sites;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.trace.TraceListener;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One simulated cell, whose two link nodes hold 2,048 invented imports from 39 other cells. The
 * protocol and the catalog are real. The network and the time are simulated, and no link runs.
 */
final class SimulatedCell {
    private static final int IMPORTS = 2_048;
    private static final int OTHER_CELLS = 39;
    private static final List<Integer> LINK_NODES = List.of(3, 4);

    /** Number of nodes that build a catalog. More would add only time and memory. */
    private static final int CATALOGS = 50;

    private static final Duration START_PAUSE = Duration.ofMillis(10);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The bytes of a change are counted for this long. All repetitions have ended by then. */
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private final int nodes;
    private final SimCluster cluster;
    private final long[] received;
    private final List<SortedMap<Instance.Key, HeldInstance>> held = new ArrayList<>();
    private final Map<String, SiteLink> links = new TreeMap<>();
    private long claim = 1;
    private double idleBytesPerSecond;

    private SimulatedCell(int nodes) {
        this.nodes = nodes;
        received = new long[nodes];
        TraceListener counter =
                new TraceListener() {
                    @Override
                    public void packet(
                            String what, int node, int peer, TransportKind kind, ByteBuffer bytes) {
                        if (what.equals("recv")) {
                            received[node] += bytes.remaining();
                        }
                    }
                };
        cluster = SimCluster.of(nodes).scenario("cell").traceListener(counter).build();
        LINK_NODES.forEach(node -> held.add(new TreeMap<>(HeldInstance.ORDER)));
    }

    /** The argument is the number of nodes. */
    public static void main(String[] args) {
        new SimulatedCell(Integer.parseInt(args[0])).run();
    }

    private void run() {
        for (int node = 0; node < nodes - 1; node++) {
            int index = node;
            cluster.in(START_PAUSE.multipliedBy(node), () -> cluster.start(index));
        }
        cluster.runFor(START_PAUSE.multipliedBy(nodes));
        settle();
        long withoutImports = OwnJvm.usedHeap();
        IntStream.range(0, OTHER_CELLS).forEach(cell -> report(cell, SiteLink.State.LINKED));
        IntStream.range(0, IMPORTS).forEach(number -> hold(number, 50));
        publish();
        settle();
        heap(withoutImports);
        join();

        long before = sent();
        cluster.runFor(WINDOW);
        idleBytesPerSecond = (double) (sent() - before) / WINDOW.toSeconds();
        OwnJvm.print("an idle node sends", "%.0f bytes a second", idleBytesPerSecond / nodes);
        change("one import changes", () -> hold(0, 49));
        change("one link is cut", () -> report(0, SiteLink.State.DISCONNECTED));
        change("that link is healed", () -> report(0, SiteLink.State.LINKED));
        change(
                "all 39 links are cut at once",
                () ->
                        IntStream.range(0, OTHER_CELLS)
                                .forEach(cell -> report(cell, SiteLink.State.DISCONNECTED)));
        checkCatalog(nodes - 1, SiteLink.State.DISCONNECTED);
        OwnJvm.print("members suspected", "%d", cluster.detections().all().size());
    }

    private void heap(long withoutImports) {
        long withImports = OwnJvm.usedHeap();
        IntStream.range(0, CATALOGS).forEach(node -> checkCatalog(node, SiteLink.State.LINKED));
        double members = withoutImports / 1e6 / nodes;
        double imports = (withImports - withoutImports) / 1e6 / nodes;
        double catalog = (OwnJvm.usedHeap() - withImports) / 1e6 / CATALOGS;
        OwnJvm.print(
                "heap of a node",
                "%.1f MB: members %.1f, imports %.1f, catalog %.1f",
                members + imports + catalog,
                members,
                imports,
                catalog);
    }

    private void join() {
        cluster.start(nodes - 1);
        Duration time = settle();
        OwnJvm.print(
                "a node joins",
                "it receives %,d kB; all agree after %.2f s",
                received[nodes - 1] / 1000,
                time.toMillis() / 1e3);
    }

    /** Both link nodes make the same change at the same moment. */
    private void change(String what, Runnable change) {
        claim++;
        long before = sent();
        long byLinkNode = sent(LINK_NODES.get(0));
        Duration start = cluster.now();
        change.run();
        publish();
        Duration time = settle();
        double seconds = cluster.now().minus(start).toMillis() / 1e3;
        OwnJvm.print(
                what,
                "%,.0f bytes for each node, %,d kB from a link node; the last knows after %.2f s",
                (sent() - before - idleBytesPerSecond * seconds) / nodes,
                (sent(LINK_NODES.get(0)) - byLinkNode) / 1000,
                time.toMillis() / 1e3);
    }

    /** Returns the time until all nodes agree. */
    private Duration settle() {
        Duration time = cluster.runUntil(cluster::converged, LIMIT);
        cluster.runFor(WINDOW);
        return time;
    }

    /** Holds the ingress of one service in one cell. */
    private void hold(int number, int instances) {
        String service = "service-" + number / OTHER_CELLS;
        String cell = "cell-" + number % OTHER_CELLS;
        String host = service + "." + cell + ".example.com";
        Instance ingress =
                Instance.of(service, host + ":443", host, 443)
                        .withSecure(true)
                        .withRemote(new Instance.Remote(cell, true, true, instances));
        HeldInstance copy = new HeldInstance(ingress, Holding.ELSEWHERE, claim, false);
        held.forEach(all -> all.put(copy.key(), copy));
    }

    private void report(int cell, SiteLink.State state) {
        // The wire format carries whole milliseconds, and the simulator compares what arrives.
        Instant since = Instant.parse("2026-01-01T00:00:00Z").plusMillis(cluster.now().toMillis());
        String problem = state == SiteLink.State.LINKED ? "" : "cell-" + cell + " does not answer";
        SiteLink link =
                new SiteLink(
                        "home", "cell-" + cell, cell, state, since, Duration.ofMillis(80), problem);
        links.put(link.site(), link);
    }

    private void publish() {
        for (int i = 0; i < LINK_NODES.size(); i++) {
            cluster.setHeld(
                    LINK_NODES.get(i),
                    List.copyOf(held.get(i).values()),
                    List.copyOf(links.values()));
        }
    }

    private void checkCatalog(int node, SiteLink.State state) {
        Catalog catalog = cluster.node(node).catalog();
        int imports =
                catalog.sites().stream()
                        .filter(site -> site.state() == state)
                        .flatMap(site -> site.services().stream())
                        .mapToInt(service -> catalog.all(service).size())
                        .sum();
        if (imports != IMPORTS) {
            throw new IllegalStateException(
                    "Node " + node + " lists " + imports + " imports of sites that are " + state);
        }
    }

    private long sent() {
        return IntStream.range(0, nodes).mapToLong(this::sent).sum();
    }

    private long sent(int node) {
        return cluster.node(node).traffic().bytes();
    }
}
