package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.routing.FailOver;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Logs when the calls to a service begin and cease to leave this site. For one thread. */
final class FailOverLog {
    private static final Logger log = LoggerFactory.getLogger(FailOverLog.class);

    /** A shorter break is not logged, so that a rollout causes only two lines. */
    private static final long MAX_BREAK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** When each service was last seen to fail over. */
    private final Map<String, Long> lastNanos = new HashMap<>();

    /** Takes the called services that fail over now. */
    void review(Map<String, FailOver> current, long nowNanos) {
        current.forEach(
                (service, failOver) -> {
                    if (lastNanos.put(service, nowNanos) == null) {
                        log.warn("Calls to {} leave this site: {}", service, failOver.text());
                    }
                });
        Map.copyOf(lastNanos)
                .forEach(
                        (service, last) -> {
                            if (nowNanos - last > MAX_BREAK_NANOS) {
                                lastNanos.remove(service);
                                log.info("Calls to {} no longer leave this site", service);
                            }
                        });
    }

    boolean isEmpty() {
        return lastNanos.isEmpty();
    }
}
