package io.gossipdiscovery.system;

import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** One site: its processes, and what an operator or a platform can do with them. */
final class SimSite {
    /** Runs in each site, and fails over. */
    static final String ORDERS = "orders";

    /** Runs in the other sites, and is called under a name such as {@code ledger--us}. */
    static final String LEDGER = "ledger";

    /** Runs no node, and is registered by agents. */
    static final String LEGACY = "legacy";

    /** Is registered by agents too, and its ports must not be checked. */
    static final String NOT_PROBED = "batch";

    /** The time for which a stopping instance drains. */
    private static final Duration DRAIN = Duration.ofSeconds(2);

    private static final long AGENT_CHECK_MILLIS = 1000;
    private static final Duration SEED_LOOK_UP = Duration.ofSeconds(30);

    final String name;
    final List<NodeProcess> processes = new ArrayList<>();
    final Map<NodeProcess, Program> providers = new LinkedHashMap<>();
    final List<NodeProcess> agents = new ArrayList<>();
    final List<Program> external = new ArrayList<>();
    final List<SimLinkNode> linkNodes = new ArrayList<>();
    final List<SimCaller> callers = new ArrayList<>();

    /** The sites to which link nodes get a link when they start. */
    final List<String> linked = new ArrayList<>();

    /** The services that link nodes export when they start. */
    final List<String> exports = new ArrayList<>(List.of(ORDERS, LEDGER));

    /** Otherwise, the seeds of a node are fixed: they are the nodes that ran at its start. */
    final boolean hasSeedsInDns;

    /** In a rollout, a fixed list has only the oldest node, so that no seed is left afterwards. */
    boolean isRollingOut;

    private final World world;
    private final int firstMachine;

    SimSite(World world, String name, String cluster) {
        this.world = world;
        this.name = name;
        firstMachine = World.CLUSTERS.indexOf(cluster) * World.MACHINES;
        hasSeedsInDns = world.random.nextBoolean();
        world.sites.put(cluster, this);
    }

    List<NodeProcess> alive() {
        return processes.stream().filter(NodeProcess::isAlive).toList();
    }

    /** Returns the seeds that a node finds now. */
    int[] seeds() {
        return alive().stream()
                .limit(isRollingOut && !hasSeedsInDns ? 1 : World.MACHINES)
                .mapToInt(it -> it.index)
                .toArray();
    }

    /** Returns whether there are machines for this many further processes. */
    boolean hasRoom(int count) {
        return processes.size() + count <= World.MACHINES;
    }

    /** Returns the programs of a service that run now, and are in service. */
    List<Program> running(String service) {
        return Stream.concat(providers.values().stream(), external.stream())
                .filter(it -> it.isRunning() && it.service().equals(service))
                .filter(it -> it.instance.status() == InstanceStatus.UP)
                .toList();
    }

    private NodeProcess start(List<Instance> instances) {
        NodeProcess process = new NodeProcess(world, firstMachine + processes.size(), instances, seeds());
        processes.add(process);
        if (hasSeedsInDns) {
            process.every(SEED_LOOK_UP.toMillis(), () -> {
                if (world.dnsFaults == 0) {
                    world.cluster.setSeeds(process.index, seeds());
                }
            });
        }
        return process;
    }

    NodeProcess startProvider(String service) {
        return startProvider(service, InstanceStatus.UP);
    }

    NodeProcess startProvider(String service, InstanceStatus status) {
        Program program = newProgram(
                service, SimAddresses.of(firstMachine + processes.size()).host(), status);
        NodeProcess process = start(List.of(program.instance));
        providers.put(process, program);
        return process;
    }

    void startExternal(String service) {
        String host = "10.1.%d.%d".formatted(firstMachine, external.size() + 1);
        external.add(newProgram(service, host, InstanceStatus.UP));
    }

    private Program newProgram(String service, String host, InstanceStatus status) {
        Program program = new Program(name, service, host, status);
        world.programs.put(host, program);
        return program;
    }

    /** Starts an agent that registers the external programs of the site while they run. */
    void startAgent() {
        NodeProcess agent = start(List.of());
        for (Program it : external) {
            if (it.isRunning()) {
                agent.register(
                        it.service().equals(NOT_PROBED)
                                ? it.instance.withMetadata(Instance.PROBE, "false")
                                : it.instance,
                        ExternalState.ELSEWHERE);
            }
        }
        agent.every(
                AGENT_CHECK_MILLIS,
                () -> external.stream().filter(it -> !it.isRunning()).forEach(it -> giveUp(agent, it.instance)));
        agents.add(agent);
    }

    /** Reports an instance as unreachable and then releases it, as a real agent does. */
    private static void giveUp(NodeProcess agent, Instance instance) {
        if (agent.get(instance.key()).isPresent()) {
            agent.register(instance, ExternalState.UNREACHABLE);
            agent.schedule(2 * AGENT_CHECK_MILLIS, () -> agent.release(instance.key()));
        }
    }

    void startCaller(List<String> services) {
        callers.add(new SimCaller(start(List.of()), services));
    }

    /**
     * Starts a link node.
     *
     * @param hasRightKey false to give it a key that the other sites do not have
     */
    void startLinkNode(boolean hasRightKey) {
        boolean isHome = name.equals(World.CLUSTERS.get(0));
        List<Map<String, String>> links = new ArrayList<>();
        for (String site : linked) {
            Map<String, String> link = new HashMap<>();
            link.put("site", site);
            link.put(
                    "key-file",
                    world.keys
                            .resolve(hasRightKey ? isHome ? site : name : "wrong")
                            .toString());
            link.putAll(
                    isHome
                            ? Map.of("url", SimLinkNode.urlOf(site), "import", LEDGER, "failover", ORDERS)
                            : Map.of("export", String.join(",", exports)));
            links.add(link);
        }
        SiteSettings settings = SiteSettings.parse(Map.of("name", name, "listen", "0.0.0.0:7950"), links);
        linkNodes.add(new SimLinkNode(start(List.of()), settings));
    }

    /** Starts another process of the same kind. */
    void startLike(NodeProcess old) {
        if (providers.containsKey(old)) {
            startProvider(Objects.requireNonNull(providers.get(old)).service());
        } else if (agents.contains(old)) {
            startAgent();
        } else if (linkNodes.stream().anyMatch(it -> it.process == old)) {
            startLinkNode(true);
        } else {
            callers.stream()
                    .filter(it -> it.process == old)
                    .findAny()
                    .ifPresent(it -> startCaller(List.copyOf(it.services())));
        }
    }

    /** Stops a process as SIGTERM does: it drains, closes its port and leaves. */
    void stop(NodeProcess process) {
        Program program = providers.get(process);
        if (program != null && process.isServing()) {
            program.isStopping = true;
            world.cluster.setInstances(process.index, List.of(program.instance.withStatus(InstanceStatus.DRAINING)));
        }
        process.schedule(
                0, () -> linkNodes.stream().filter(it -> it.process == process).forEach(SimLinkNode::stop));
        process.schedule(DRAIN.toMillis(), () -> {
            if (program != null && program.isRunning()) {
                program.end(world.now(), false);
            }
            if (process.isServing()) {
                world.cluster.leave(process.index);
            }
        });
    }

    /** Ends a process at once, with or without its machine. */
    void kill(NodeProcess process, boolean withMachine) {
        Program program = providers.get(process);
        if (program != null && program.isRunning()) {
            program.end(world.now(), withMachine);
        }
        if (withMachine) {
            world.cluster.crash(process.index);
        } else {
            world.cluster.kill(process.index);
        }
    }
}
