package io.gossipdiscovery.spring.loadbalancer;

import io.gossipdiscovery.model.Instance;

import org.springframework.cloud.client.ServiceInstance;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Remembers the instances that calls from this application could not reach, so that its load
 * balancer chooses others.
 *
 * <p>An instance is ejected for a few seconds after the first failure. Each further failure doubles
 * the time, up to a minute. A successful call ends the ejection. If all instances of a service are
 * ejected, all are called. Other applications are not affected. Thread-safe.
 *
 * <p>While a {@link ConnectionCheck} runs, its instance is avoided too, but is not yet ejected.
 */
public final class OutlierEjection {
    /** Maximum time for which the load balancer avoids an instance after a failed call. */
    private static final long MAX_NANOS = Duration.ofMinutes(1).toNanos();

    /** Maximum number of tracked instances. At the limit, the least recently updated is removed. */
    static final int MAX_INSTANCES = 256;

    private final CallFailures callFailures = new CallFailures();
    private final long firstNanos;
    private final LongSupplier clock;
    private final Map<InstanceAddress, Ejection> ejections = new LinkedHashMap<>();
    private final Map<InstanceAddress, Long> lastAnswers = new LinkedHashMap<>();
    private final Set<InstanceAddress> checked = new HashSet<>();

    /**
     * Creates a tracker of the instances that the load balancer avoids after failed calls.
     *
     * @param firstTime how long an instance is avoided after its first failure; zero means that
     *     none is ever avoided
     */
    public OutlierEjection(Duration firstTime) {
        this(firstTime, System::nanoTime);
    }

    OutlierEjection(Duration firstTime, LongSupplier clock) {
        this.firstNanos = firstTime.toNanos();
        this.clock = clock;
    }

    /**
     * Makes the load balancer avoid an instance for a while after a failed call. Repeated ejections
     * double that time, up to a limit.
     *
     * @return how long the instance is avoided; zero if it is ejected already or ejection is off
     */
    synchronized Duration eject(ServiceInstance instance, ConnectionFailure failure) {
        long now = clock.getAsLong();
        InstanceAddress address = InstanceAddress.of(instance);
        Ejection last = ejections.get(address);
        if (firstNanos == 0 || last != null && last.isActive(now)) {
            return Duration.ZERO;
        }
        long nanos = Math.min(last == null ? firstNanos : 2 * last.nanos, MAX_NANOS);
        putLast(ejections, address, new Ejection(now, nanos, failure));
        return Duration.ofNanos(nanos);
    }

    /**
     * Returns whether an ejection of this length is an instance's first. Each repeated ejection
     * lasts longer.
     */
    boolean isFirst(Duration time) {
        return time.toNanos() == firstNanos;
    }

    /** Avoids the instance until {@link #endCheck}. Returns false if a check is running already. */
    synchronized boolean startCheck(InstanceAddress address) {
        return checked.add(address);
    }

    synchronized void endCheck(InstanceAddress address) {
        checked.remove(address);
    }

    /**
     * Forgets all failures of an instance after a successful call.
     *
     * <p>If the fault may have been this application's, such as its name server, the instances of
     * the service that have failed in the same way return too. Otherwise the first one that answers
     * would get all calls.
     */
    public synchronized void readmit(ServiceInstance instance) {
        InstanceAddress address = InstanceAddress.of(instance);
        Ejection ended = ejections.remove(address);
        if (ended != null && ended.failure.mayBeLocal()) {
            ejections
                    .entrySet()
                    .removeIf(
                            other ->
                                    other.getKey().service().equals(address.service())
                                            && other.getValue().failure == ended.failure);
        }
        putLast(lastAnswers, address, clock.getAsLong());
    }

    /** Returns whether a call to the instance succeeded after the given {@code nanoTime} value. */
    synchronized boolean hasAnsweredSince(ServiceInstance instance, long nanos) {
        Long last = lastAnswers.get(InstanceAddress.of(instance));
        return last != null && last - nanos > 0;
    }

    /** Returns whether the load balancer currently avoids the instance because a call failed. */
    public synchronized boolean isEjected(Instance instance) {
        return isEjected(InstanceAddress.of(instance));
    }

    /** Returns how much longer the load balancer avoids the instance, or zero if it does not. */
    public synchronized Duration remaining(Instance instance) {
        Ejection ejection = ejections.get(InstanceAddress.of(instance));
        long nanos = ejection == null ? 0 : ejection.remainingNanos(clock.getAsLong());
        return Duration.ofNanos(Math.max(0, nanos));
    }

    /** Returns a hash for detecting changes in which instances the load balancer avoids. */
    public synchronized int version() {
        long now = clock.getAsLong();
        return ejections.entrySet().stream()
                .filter(entry -> entry.getValue().isActive(now))
                .mapToInt(Object::hashCode)
                .sum();
    }

    public CallFailures callFailures() {
        return callFailures;
    }

    /** Filters out instances that are ejected or being checked, unless that would leave none. */
    synchronized List<ServiceInstance> withoutEjected(List<ServiceInstance> instances) {
        if (firstNanos == 0 || ejections.isEmpty() && checked.isEmpty()) {
            return instances;
        }
        return without(without(instances, this::isEjected), checked::contains);
    }

    private static List<ServiceInstance> without(
            List<ServiceInstance> instances, Predicate<InstanceAddress> isAvoided) {
        List<ServiceInstance> others =
                instances.stream().filter(it -> !isAvoided.test(InstanceAddress.of(it))).toList();
        return others.isEmpty() ? instances : others;
    }

    private boolean isEjected(InstanceAddress address) {
        Ejection ejection = ejections.get(address);
        return ejection != null && ejection.isActive(clock.getAsLong());
    }

    private static <V> void putLast(Map<InstanceAddress, V> map, InstanceAddress address, V value) {
        map.remove(address);
        if (map.size() == MAX_INSTANCES) {
            map.remove(map.keySet().iterator().next());
        }
        map.put(address, value);
    }

    private record Ejection(long sinceNanos, long nanos, ConnectionFailure failure) {
        boolean isActive(long now) {
            return remainingNanos(now) > 0;
        }

        long remainingNanos(long now) {
            return sinceNanos + nanos - now;
        }
    }
}
