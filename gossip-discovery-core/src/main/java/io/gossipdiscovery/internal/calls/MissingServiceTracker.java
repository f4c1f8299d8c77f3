package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.internal.common.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Remembers the services that this application has called in the last hour, and for which gossip had no instance at the
 * last call. It also chooses those that the node announces. Thread-safe.
 */
public final class MissingServiceTracker {
    /**
     * Maximum number of remembered service names. At the limit, the least recently called one is
     * dropped.
     */
    static final int MAX_NAMES = 100;

    /**
     * The length to which service names are truncated, because a gateway may take them from
     * untrusted requests.
     */
    static final int MAX_NAME_LENGTH = 100;

    /** The number of names that a node announces. Those that are called most often are chosen. */
    static final int MAX_ANNOUNCED = 3;

    /** A name is announced until it has not been called for this time. */
    static final Duration ANNOUNCED = Duration.ofMinutes(1);

    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final Map<String, Tries> tries = new ConcurrentHashMap<>();

    /** Where the load balancer found an instance. */
    public enum Found {
        BY_GOSSIP,
        IN_OTHER_REGISTRY,
        AT_FALLBACK,
        NOWHERE
    }

    /**
     * Consecutive calls to a service that had the same lookup result, for example that no instance
     * was found. {@code first} and {@code last} are the times of the first and the latest call.
     *
     * @param seconds the number of different seconds in which such a call was made
     */
    public record Tries(String service, Found found, Instant first, Instant last, int seconds) {

        /** Returns whether the name was called only once, as is usual for one that a gateway takes from a request. */
        public boolean isSingleMiss() {
            return found == Found.NOWHERE && seconds == 1;
        }
    }

    /**
     * Records whether the lookup for a call found an instance through gossip, in another registry,
     * or not at all. This method takes no lock if the instance was found through gossip.
     */
    public void add(String service, Found found, Instant now) {
        if ((found == Found.BY_GOSSIP && tries.isEmpty()) || !Limits.canNameService(service)) {
            return;
        }
        String name = service.substring(0, Math.min(service.length(), MAX_NAME_LENGTH));
        String key = name.toLowerCase(Locale.ROOT);
        Tries last = tries.get(key);
        if (found == Found.BY_GOSSIP) {
            if (last != null) {
                tries.remove(key);
            }
        } else if (last == null || last.found != found || !isRemembered(last, now)) {
            put(key, new Tries(name, found, now, now, 1));
        } else if (now.isAfter(last.last.plusSeconds(1))) {
            put(key, new Tries(name, found, last.first, now, last.seconds + 1));
        }
    }

    /**
     * Returns one entry for each service for which gossip had no instance when the application last
     * called it. Services that have not been called in the last hour are omitted.
     */
    public List<Tries> list(Instant now) {
        return tries.values().stream().filter(it -> isRemembered(it, now)).toList();
    }

    /**
     * Returns the names to announce, sorted: services whose recent and repeated calls have found no instance from any source, and
     * of which the catalog still has no healthy one.
     */
    public List<String> toAnnounce(Predicate<String> isHealthy, Instant now) {
        return tries.values().stream()
                .filter(it -> it.found == Found.NOWHERE && it.last.isAfter(now.minus(ANNOUNCED)))
                .filter(it -> !it.isSingleMiss() && !isHealthy.test(it.service))
                .sorted(Comparator.comparingInt((Tries it) -> -it.seconds).thenComparing(Tries::service))
                .limit(MAX_ANNOUNCED)
                .map(Tries::service)
                .sorted()
                .toList();
    }

    private synchronized void put(String key, Tries latest) {
        if (tries.size() >= MAX_NAMES && !tries.containsKey(key)) {
            tries.entrySet().stream()
                    .min(Comparator.comparing(it -> it.getValue().last))
                    .ifPresent(oldest -> tries.remove(oldest.getKey()));
        }
        tries.put(key, latest);
    }

    private static boolean isRemembered(Tries tries, Instant now) {
        return tries.last.isAfter(now.minus(REMEMBERED));
    }
}
