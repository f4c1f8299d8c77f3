package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.routing.CallHistory.Target;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Chooses the instance for one call, from what this caller has seen of its earlier calls.
 *
 * <pre>{@code
 * balancer.update(node.catalog(), "stock", System.nanoTime());
 * Instance instance = balancer.choose(node.route("stock").instances(), Target::of, System.nanoTime());
 * Balancer.Call call = balancer.start(Target.of(instance), System.nanoTime());
 * // send the request, then:
 * call.end(Balancer.Outcome.SUCCESS, System.nanoTime());
 * }</pre>
 *
 * <p>The instance with the fewest running calls gets the call. If several have as few, they take
 * turns. An instance that is more than twice as bad as its siblings counts that many times:
 *
 * <pre>
 * (its time / the median time) * (its errors + 2 %) / (the fewest errors + 2 %)
 * </pre>
 *
 * <p>This factor is at most 50. It fades while the instance gets no calls, and is gone at most 49 s
 * after its last call has ended. No instance is excluded: if the good ones have too many running
 * calls, or become much slower, the others get calls again.
 *
 * <p>A new instance <em>warms up</em>: it starts with a tenth of the turns and of the running calls
 * of an old one. Together, new instances leave the others at most the work of one instance, or of a
 * quarter of all.
 *
 * <p>If the instances are in several sites, the balancer first {@linkplain #drawSite draws a site}.
 * It compares an instance only with those of the same site, because distance makes it slower.
 *
 * <p>Thread-safe. There is no lock that calls to different instances share. Each {@code nowNanos}
 * is the current time on one monotonic clock, such as {@link System#nanoTime}.
 */
public final class Balancer {
    /** Maximum number of services. At the limit, all that was learned is forgotten. */
    private static final int MAX_SERVICES = 4096;

    /** An instance counts more only if it is worse than this many times the best one. */
    private static final double CLEARLY_WORSE = 2;

    /** The part of its turns that an instance takes when its warm-up begins. */
    static final double FIRST_SHARE = 0.1;

    /**
     * The part of a service's capacity that warm-up may hold back, if that is above one instance.
     */
    private static final double MAX_HELD_BACK = 0.25;

    /** What a sick instance counts for the share of its site. Its few calls show a recovery. */
    private static final double SICK_WEIGHT = 0.02;

    private final long warmUpNanos;
    private final DoubleSupplier random;
    private final Map<String, ServiceCalls> services = new ConcurrentHashMap<>();

    /**
     * Creates a balancer that has seen no call.
     *
     * @param warmUp time until a new instance gets its full share. If zero, it gets it at once
     * @param random gives numbers from 0 to 1, such as {@code Math::random}, so that callers do not
     *     take their turns in the same order. Runs on the threads of the calls
     * @throws IllegalArgumentException if the time is negative
     */
    public Balancer(Duration warmUp, DoubleSupplier random) {
        if (warmUp.isNegative()) {
            throw new IllegalArgumentException("warm-up is negative: " + warmUp);
        }
        this.warmUpNanos = TimeUnit.NANOSECONDS.convert(warmUp);
        this.random = random;
    }

    /** How a call has ended. */
    public enum Outcome {
        /** The instance has done the work. */
        SUCCESS,
        /**
         * The instance has declined the request, as with HTTP 404. That is no error, but a quick
         * answer of this kind does not make the instance look fast.
         */
        DECLINED,
        /** The instance has answered with an error, or has closed the connection. */
        ERROR,
        /** The caller has stopped waiting for the answer. */
        TIMEOUT,
        /** The call says nothing about the answers of the instance. */
        IGNORED;

        boolean hasFailed() {
            return this == ERROR || this == TIMEOUT;
        }
    }

    /**
     * A call that has started. If it never ends, it counts as running for 10 s. Only this library
     * implements this interface.
     */
    public interface Call {
        /** Records the end of the call. Only the first end counts. May run on any thread. */
        void end(Outcome outcome, long nowNanos);
    }

    /**
     * Takes note of the new instances of a service. Call it before each choice; it is cheap while
     * nothing changes. Without it, no instance warms up, and a new process inherits the record of
     * the one that had its address. The instances of the first update are not new.
     *
     * @param service the name without a site, as in a {@link Target}
     */
    public void update(Catalog catalog, String service, long nowNanos) {
        service(service.toLowerCase(Locale.ROOT), nowNanos)
                .update(catalog.all(service), catalog.imports(service), nowNanos);
    }

    /**
     * Returns those of the instances that are in the site for the next call. The share of a site is
     * its part of the list, in which a {@linkplain #isSick sick} instance counts only a fiftieth.
     * {@link #choose} does this by itself. It needs {@link #update} to know the sites.
     *
     * @param instances those that may get the call, for example {@link Route#instances}
     */
    public <T> List<T> drawSite(List<T> instances, Function<T, Target> target, long nowNanos) {
        ServiceCalls service =
                instances.size() < 2
                        ? null
                        : services.get(target.apply(instances.get(0)).service());
        if (service == null || !service.hasRemote()) {
            return instances;
        }
        String[] sites = new String[instances.size()];
        double[] sums = new double[sites.length];
        double sum = 0;
        for (int i = 0; i < sites.length; i++) {
            InstanceCalls calls = callsTo(target.apply(instances.get(i)), nowNanos);
            sites[i] = calls.site;
            sum += calls.isSick(nowNanos) ? SICK_WEIGHT : 1;
            sums[i] = sum;
        }
        if (Arrays.stream(sites).allMatch(sites[0]::equals)) {
            return instances;
        }
        int found = Arrays.binarySearch(sums, service.nextDraw() * sum);
        String site = sites[found < 0 ? -found - 1 : found];
        return IntStream.range(0, sites.length)
                .filter(i -> sites[i].equals(site))
                .mapToObj(instances::get)
                .toList();
    }

    /**
     * Returns the instance for the next call.
     *
     * @param instances those that may get the call, for example {@link Route#instances}
     * @throws IllegalArgumentException if the list is empty
     */
    public <T> T choose(List<T> instances, Function<T, Target> target, long nowNanos) {
        return chooseInSite(drawSite(instances, target, nowNanos), target, nowNanos);
    }

    private <T> T chooseInSite(List<T> instances, Function<T, Target> target, long nowNanos) {
        int size = instances.size();
        if (size == 0) {
            throw new IllegalArgumentException("There is no instance to choose");
        }
        if (size == 1) {
            return instances.get(0);
        }
        Candidate[] candidates = new Candidate[size];
        double warmest = 0;
        for (int i = 0; i < size; i++) {
            candidates[i] = new Candidate(callsTo(target.apply(instances.get(i)), nowNanos));
            candidates[i].share = candidates[i].calls.warmth(warmUpNanos, nowNanos);
            warmest = Math.max(warmest, candidates[i].share);
        }
        // Both figures are relative, so nothing changes if all instances are new or bad.
        double best = Double.MAX_VALUE;
        for (Candidate it : candidates) {
            it.share /= warmest;
            it.running = it.calls.running(nowNanos);
            it.factor = it.calls.factor(it.share, nowNanos);
            best = Math.min(best, it.factor);
        }
        limitWarmUp(candidates);
        int chosen = 0;
        for (int i = 0; i < size; i++) {
            Candidate it = candidates[i];
            boolean isAvoided = it.factor > CLEARLY_WORSE * best;
            it.calls.judged(isAvoided, it.share < 1, nowNanos);
            it.cost = (it.running / it.share + 1) * (isAvoided ? it.factor / best : 1);
            it.turn = it.calls.lastTurn + size * (1 / it.share - 1);
            chosen = it.isBefore(candidates[chosen]) ? i : chosen;
        }
        candidates[chosen].calls.lastTurn = candidates[0].calls.service.nextTurn();
        return instances.get(chosen);
    }

    /** Raises the shares of new instances if the old ones would get too much of their work. */
    private static void limitWarmUp(Candidate[] candidates) {
        double heldBack = 0;
        for (Candidate it : candidates) {
            heldBack += 1 - it.share;
        }
        double limit = Math.max(1, MAX_HELD_BACK * candidates.length);
        if (heldBack > limit) {
            for (Candidate it : candidates) {
                it.share = 1 - (1 - it.share) * limit / heldBack;
            }
        }
    }

    /** Records the start of a call, whoever has chosen the instance. */
    public Call start(Target target, long nowNanos) {
        return callsTo(target, nowNanos).start(nowNanos);
    }

    /**
     * Returns whether an instance is sick, whatever its siblings do: half of its last ten calls
     * have failed, or three calls in a row have had no answer for 10 s. After a minute without a
     * call, it is not. A caller that prefers its own zone should add the other zones if this is
     * true for all instances of its own.
     */
    public boolean isSick(Target target, long nowNanos) {
        InstanceCalls calls = find(target);
        return calls != null && calls.isSick(nowNanos);
    }

    /** Returns what this caller has seen of an instance. Empty if it has not called its service. */
    public Optional<CallStatistics> statistics(Target target, long nowNanos) {
        InstanceCalls calls = find(target);
        if (calls == null || !calls.service.isCalled(nowNanos)) {
            return Optional.empty();
        }
        double warmth = calls.warmth(warmUpNanos, nowNanos);
        boolean isWorse = calls.factor(1, nowNanos) > CLEARLY_WORSE;
        return Optional.of(calls.statistics(isWorse, warmth < 1, nowNanos));
    }

    private @Nullable InstanceCalls find(Target target) {
        ServiceCalls service = services.get(target.service());
        return service == null ? null : service.find(target);
    }

    private InstanceCalls callsTo(Target target, long nowNanos) {
        return service(target.service(), nowNanos).callsTo(target, nowNanos);
    }

    private ServiceCalls service(String name, long nowNanos) {
        ServiceCalls service = services.get(name);
        if (service != null) {
            return service;
        }
        if (services.size() >= MAX_SERVICES) {
            services.clear();
        }
        return services.computeIfAbsent(name, key -> new ServiceCalls(random, nowNanos));
    }

    /** The figures of one instance during one choice. */
    private static final class Candidate {
        final InstanceCalls calls;
        int running;

        /** Below 1 while the instance warms up. */
        double share;

        /** How many times worse than its siblings the instance is. */
        double factor;

        double cost;
        double turn;

        Candidate(InstanceCalls calls) {
            this.calls = calls;
        }

        boolean isBefore(Candidate other) {
            return cost < other.cost || cost == other.cost && turn < other.turn;
        }
    }
}
