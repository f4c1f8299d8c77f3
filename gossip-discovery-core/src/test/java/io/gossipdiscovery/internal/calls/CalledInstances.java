package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A balancer with the starter's rules, its clock, and instances of unlimited capacity that are known by their numbers. */
final class CalledInstances {
    static final Duration QUICK = Duration.ofMillis(10);

    final ServiceCalls<Integer> balancer =
            new ServiceCalls<>("Stock", CalledInstances::target, any -> "", Rules.DEFAULT, new Random(1)::nextDouble);

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    long now = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    List<Integer> offered;

    /** What happens to the calls of an instance. Those of the others succeed quickly. */
    final Map<Integer, Consumer<Call<Integer>>> behaviors = new HashMap<>();

    private final List<BalancerEvent> events = new ArrayList<>();
    private final long firstNanos = now;
    private final Queue<Due> due = new PriorityQueue<>(Comparator.comparingLong(it -> it.nanos - firstNanos));

    private record Due(long nanos, Runnable action) {}

    CalledInstances(Integer... offered) {
        this.offered = List.of(offered);
    }

    Consumer<Call<Integer>> ends(Outcome outcome, Duration after) {
        return call -> due.add(new Due(now + after.toNanos(), () -> call.end(outcome, now)));
    }

    Consumer<Call<Integer>> fails(ConnectionFailure failure) {
        return call -> call.end(failure, now);
    }

    Call<Integer> start(int instance) {
        return balancer.start(instance, Call.Listener.ofEvents(events::add), now);
    }

    int pick() {
        return balancer.pick(offered, now);
    }

    /** Makes ten calls a second, and returns their instances. */
    List<Integer> callFor(int seconds) {
        List<Integer> called = new ArrayList<>();
        for (int i = 0; i < 10 * seconds; i++) {
            int instance = pick();
            called.add(instance);
            behaviors.getOrDefault(instance, ends(Outcome.SUCCESS, QUICK)).accept(start(instance));
            pass(Duration.ofMillis(100));
        }
        return called;
    }

    void pass(Duration time) {
        long end = now + time.toNanos();
        while (!due.isEmpty() && end - due.element().nanos >= 0) {
            now = due.element().nanos;
            due.remove().action.run();
        }
        now = end;
    }

    List<BalancerEvent> events() {
        return events;
    }

    static double share(List<Integer> called, int instance) {
        return called.stream().filter(it -> it == instance).count() / (double) called.size();
    }

    static Target target(int instance) {
        return new Target("10.0.0." + instance, 80);
    }

    static NodeId node(int instance) {
        return new NodeId(Address.of(target(instance).host(), 7946), 1);
    }

    /** Returns a catalog with five instances of stock, of which all but the first are up. */
    static Catalog catalog(InstanceState ofFirst) {
        List<CatalogEntry> entries = IntStream.rangeClosed(1, 5)
                .mapToObj(it -> new CatalogEntry(
                        node(it),
                        Instance.of("stock", "stock-" + it, target(it).host(), 80),
                        it == 1 ? ofFirst : InstanceState.UP,
                        true,
                        false,
                        false))
                .toList();
        return CatalogSnapshot.empty().with(Map.of("stock", entries));
    }
}
