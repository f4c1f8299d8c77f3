package io.gossipdiscovery.sim;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.trace.TraceListener;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes a simulated cluster. Start with {@link SimCluster#of}, change what differs, and end
 * with {@link #build}. Not thread-safe.
 */
public final class SimSetup {
    private final int nodes;
    private long seed = 1;
    private boolean hasLiveCatalogs;
    private String scenario = "unnamed";
    private IntFunction<NodeConfig> config;
    private IntFunction<int[]> seeds = node -> new int[] {0};
    private IntFunction<List<Instance>> instances = SimSetup::oneInstance;
    private LinkQuality quality = LinkQuality.calm();
    private SwimProtocol.Factory protocol = SwimProtocol::new;
    private @Nullable PrintStream traceTo = Boolean.getBoolean("sim.trace") ? System.out : null;
    private TraceListener traceListener = new TraceListener() {};

    SimSetup(int nodes) {
        if (nodes < 1 || nodes > SimAddresses.MAX_NODES) {
            throw new IllegalArgumentException(
                    "A simulation has 1 to " + SimAddresses.MAX_NODES + " nodes, not " + nodes);
        }
        this.nodes = nodes;
        NodeConfig lan = NodeConfig.lan();
        this.config = node -> lan;
    }

    /** Sets the number that all random values come from. Default 1. */
    public SimSetup seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** Sets the name that a failure shows. */
    public SimSetup scenario(String scenario) {
        this.scenario = scenario;
        return this;
    }

    /** Sets one configuration for all nodes. Default {@link NodeConfig#lan}. */
    public SimSetup config(NodeConfig config) {
        return config(node -> config);
    }

    /** Sets the configuration of each node. Nodes of two clusters can share a network. */
    public SimSetup config(IntFunction<NodeConfig> config) {
        this.config = config;
        return this;
    }

    /** Sets the nodes that are everybody's seeds. Default node 0. */
    public SimSetup seeds(int... seeds) {
        return seeds(node -> seeds);
    }

    /** Sets the seeds of each node. */
    public SimSetup seeds(IntFunction<int[]> seeds) {
        this.seeds = seeds;
        return this;
    }

    /** Sets what each node serves at its start. Default is one instance of one of 3 services. */
    public SimSetup instances(IntFunction<List<Instance>> instances) {
        this.instances = instances;
        return this;
    }

    /** Sets the quality of all links at the start. Default {@link LinkQuality#calm}. */
    public SimSetup quality(LinkQuality quality) {
        this.quality = quality;
        return this;
    }

    /** Lets a test create the protocol of each process, to observe or alter it. */
    public SimSetup protocol(SwimProtocol.Factory protocol) {
        this.protocol = protocol;
        return this;
    }

    /** Encrypts all packets. */
    public SimSetup encrypted() {
        return protocol(new EncryptedSwim());
    }

    /** Lets each node keep its catalog up to date and check ports, even if no test looks. */
    public SimSetup liveCatalogs() {
        hasLiveCatalogs = true;
        return this;
    }

    boolean hasLiveCatalogs() {
        return hasLiveCatalogs;
    }

    /** Prints a line for everything that happens, as {@code -Dsim.trace=true} does. */
    public SimSetup traceTo(PrintStream traceTo) {
        this.traceTo = traceTo;
        return this;
    }

    /** Tells a listener everything that happens. */
    public SimSetup traceListener(TraceListener traceListener) {
        this.traceListener = traceListener;
        return this;
    }

    /** Creates the cluster. No node runs yet. */
    public SimCluster build() {
        return new SimCluster(new SimWorld(this));
    }

    int nodes() {
        return nodes;
    }

    long seed() {
        return seed;
    }

    String scenario() {
        return scenario;
    }

    NodeConfig configOf(int node) {
        return config.apply(node);
    }

    List<Address> seedsOf(int node) {
        return Arrays.stream(seeds.apply(node)).mapToObj(SimAddresses::of).toList();
    }

    List<Instance> instancesOf(int node) {
        return instances.apply(node);
    }

    LinkQuality quality() {
        return quality;
    }

    SwimProtocol.Factory protocol() {
        return protocol;
    }

    @Nullable
    PrintStream traceTo() {
        return traceTo;
    }

    TraceListener traceListener() {
        return traceListener;
    }

    private static List<Instance> oneInstance(int node) {
        String service = List.of("orders", "stock", "prices").get(node % 3);
        String host = SimAddresses.of(node).host();
        return List.of(Instance.of(service, service + "-" + node, host, 8080));
    }
}
