package io.gossipdiscovery.spring.loadbalancer;

import io.gossipdiscovery.model.Instance;

import org.springframework.cloud.client.ServiceInstance;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Records failed calls per instance for the actuator endpoint. Thread-safe. */
public final class CallFailures {
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final Map<InstanceAddress, Failures> instances = new LinkedHashMap<>();

    /**
     * Failed calls to one instance.
     *
     * @param total number of failed calls. An hour without failures sets it back to 0
     * @param inRow number of failed calls since the last successful one
     * @param first time of the first failure counted in {@code inRow}
     * @param reason how the connection failed, such as {@code REFUSED}
     */
    public record Failures(int total, int inRow, Instant first, Instant last, String reason) {}

    /** Returns the failed calls to an instance, or empty if none failed in the last hour. */
    public synchronized Optional<Failures> of(Instance instance) {
        return Optional.ofNullable(instances.get(InstanceAddress.of(instance)))
                .filter(failures -> isRecent(failures, Instant.now()));
    }

    synchronized void failed(ServiceInstance called, ConnectionFailure failure) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        InstanceAddress address = InstanceAddress.of(called);
        Failures past = instances.remove(address); // re-inserted below as the newest entry
        boolean isRecent = past != null && isRecent(past, now);
        boolean isFirst = !isRecent || past.inRow == 0;
        instances.put(
                address,
                new Failures(
                        isRecent ? past.total + 1 : 1,
                        isFirst ? 1 : past.inRow + 1,
                        isFirst ? now : past.first,
                        now,
                        failure.name()));
        if (instances.size() > OutlierEjection.MAX_INSTANCES) {
            instances.remove(instances.keySet().iterator().next());
        }
    }

    synchronized void succeeded(ServiceInstance called) {
        if (!instances.isEmpty()) {
            instances.computeIfPresent(
                    InstanceAddress.of(called),
                    (address, past) ->
                            new Failures(past.total, 0, past.first, past.last, past.reason));
        }
    }

    private static boolean isRecent(Failures failures, Instant now) {
        return failures.last.isAfter(now.minus(REMEMBERED));
    }
}
