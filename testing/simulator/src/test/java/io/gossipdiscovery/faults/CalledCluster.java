package io.gossipdiscovery.faults;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.RoundRobin;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * A cluster with the preset {@code lan}, in which callers use round robin and send their calls at random times. The
 * first nodes run the instances of stock, and the last ones call.
 */
final class CalledCluster {
    static final String STOCK = "stock";

    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

    final SimCluster cluster;
    final SplittableRandom random;
    final List<Caller> callers = new ArrayList<>();

    /** The calls that have got no response within the read timeout. */
    int failedCalls;

    private final boolean reportsCalls;

    /**
     * Forms the cluster.
     *
     * @param reportsCalls false for the control, whose nodes have only their random probes
     */
    CalledCluster(long seed, int nodes, int callers, IntFunction<String> serviceOfNode, boolean reportsCalls) {
        this.reportsCalls = reportsCalls;
        random = new SplittableRandom(seed);
        cluster = SimCluster.of(nodes)
                .seed(seed)
                .scenario("calls")
                .liveCatalogs() // otherwise, the port of a lost machine would count as open
                .instances(node -> List.of(Instance.of(
                        serviceOfNode.apply(node),
                        "" + node,
                        SimAddresses.of(node).host(),
                        80)))
                .build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(30));
        cluster.runFor(Duration.ofSeconds(10));
        for (int node = nodes - callers; node < nodes; node++) {
            this.callers.add(new Caller(node));
        }
    }

    /** Returns a cluster of 5, 32 or 200 nodes, with as many instances and callers as such a system may have. */
    static CalledCluster of(long seed, int nodes, boolean reportsCalls) {
        int instances = nodes <= 5 ? 3 : nodes <= 32 ? 5 : 10;
        int callers = nodes <= 5 ? 1 : nodes <= 32 ? 8 : 30;
        return new CalledCluster(seed, nodes, callers, node -> node < instances ? STOCK : "other", reportsCalls);
    }

    /** Lets each caller call a service from now on. */
    void call(String service, double perSecond, Duration latency) {
        callers.forEach(it -> it.begin(service, perSecond, latency));
    }

    /** Returns for each caller how long it has taken to stop listing the instance of a node. */
    List<Duration> runUntilUnlisted(int node, Duration limit) {
        Duration start = cluster.now();
        List<Caller> listing = new ArrayList<>(callers);
        List<Duration> times = new ArrayList<>();
        while (!listing.isEmpty()) {
            cluster.runFor(STEP);
            Duration elapsed = cluster.now().minus(start);
            listing.removeIf(it -> (!it.lists(node) || elapsed.compareTo(limit) >= 0) && times.add(elapsed));
        }
        return times;
    }

    /** Runs the cluster, and returns for how long the average caller has not listed the instance of a node. */
    Duration runFor(Duration time, int node) {
        long unlisted = 0;
        for (long left = time.dividedBy(STEP); left > 0; left--) {
            cluster.runFor(STEP);
            unlisted += callers.stream().filter(it -> !it.lists(node)).count();
        }
        return STEP.multipliedBy(unlisted).dividedBy(callers.size());
    }

    Duration between(int shortestMillis, int longestMillis) {
        return Duration.ofMillis(random.nextInt(shortestMillis, longestMillis + 1));
    }

    final class Caller {
        final int node;
        private final Router router = Router.create().forListing();
        private final CalledServices answers = new CalledServices(new ArrayList<>(), this::sweepIn);

        private Caller(int node) {
            this.node = node;
        }

        List<Instance> list(String service) {
            return router.select(cluster.node(node).catalog(), service).instances();
        }

        boolean lists(int member) {
            return list(STOCK).stream().anyMatch(it -> nodeOf(it) == member);
        }

        private void begin(String service, double perSecond, Duration latency) {
            ServiceCalls<Instance> balancer = new ServiceCalls<>(
                    service, Target::of, any -> "", Rules.DEFAULT, new SplittableRandom(node)::nextDouble);
            answers.add(balancer);
            callSoon(
                    service,
                    balancer,
                    perSecond,
                    latency,
                    random.split(),
                    new RoundRobin(new SplittableRandom(random.nextInt(1000))::nextDouble));
        }

        private void callSoon(
                String service,
                ServiceCalls<Instance> balancer,
                double perSecond,
                Duration latency,
                SplittableRandom own,
                RoundRobin turn) {
            cluster.in(Duration.ofNanos((long) (own.nextExponential() / perSecond * 1e9)), () -> {
                List<Instance> listed = list(service);
                if (listed.isEmpty()) {
                    failedCalls++;
                } else if (cluster.node(node).isRunning()) {
                    call(
                            balancer,
                            balancer.pick(listed, turn, List.of(), cluster.now().toNanos()),
                            latency);
                }
                callSoon(service, balancer, perSecond, latency, own, turn);
            });
        }

        private void call(ServiceCalls<Instance> balancer, Instance instance, Duration latency) {
            Optional<Call<Instance>> call = reportsCalls
                    ? Optional.of(balancer.start(
                            instance, Call.Listener.NONE, cluster.now().toNanos()))
                    : Optional.empty();
            Duration deadline = cluster.now().plus(latency).plus(READ_TIMEOUT);
            cluster.in(latency, () -> awaitResponse(instance, call, deadline));
        }

        /** A paused instance answers when it resumes. */
        private void awaitResponse(Instance instance, Optional<Call<Instance>> call, Duration deadline) {
            if (cluster.node(nodeOf(instance)).isRunning() && cluster.network().isOpen(node, nodeOf(instance))) {
                call.ifPresent(it -> it.end(Outcome.SUCCESS, cluster.now().toNanos()));
            } else if (cluster.now().compareTo(deadline) >= 0) {
                failedCalls++;
            } else {
                cluster.in(STEP, () -> awaitResponse(instance, call, deadline));
            }
        }

        private void sweepIn(long nanos) {
            cluster.in(Duration.ofNanos(nanos), () -> {
                if (cluster.node(node).isRunning()) {
                    cluster.sweep(node, cluster.node(node).catalog(), answers);
                } else {
                    sweepIn(STEP.toNanos());
                }
            });
        }
    }

    private static int nodeOf(Instance instance) {
        return Integer.parseInt(instance.id());
    }
}
