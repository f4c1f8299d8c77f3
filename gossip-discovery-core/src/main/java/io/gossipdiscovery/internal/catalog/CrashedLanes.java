package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the last crash of each service in a lane. The catalog keeps listing that instance, so
 * that marked calls fail instead of succeeding against the shared code. Not thread-safe.
 */
final class CrashedLanes {

    static final Duration REMEMBERED = Duration.ofHours(1);

    /** The maximum number of crashes. Beyond it, the oldest is forgotten. */
    static final int MAX_CRASHES = 1024;

    /** The crashes by {@link Registration#service}, oldest first. */
    private final Map<String, Crash> crashes = new LinkedHashMap<>();

    private record Crash(CatalogEntry entry, long nanos) {}

    boolean isEmpty() {
        return crashes.isEmpty();
    }

    Optional<CatalogEntry> of(String service) {
        return Optional.ofNullable(crashes.get(service)).map(Crash::entry);
    }

    /** Records the instances of a member that has gone without leaving or draining them. */
    void memberChanged(@Nullable Member before, @Nullable Member after, long nowNanos) {
        if (before == null
                || !before.isVisible()
                || after != null
                        && after.id().equals(before.id())
                        && after.status() != MemberStatus.DEAD) {
            return;
        }
        for (Instance it : before.laneInstances()) {
            if (it.status() != InstanceStatus.DRAINING) {
                String service = Registration.serviceOf(before, it);
                CatalogEntry entry =
                        new CatalogEntry(
                                before.id(),
                                it.withMetadata(Map.of()),
                                InstanceState.UNREACHABLE,
                                false,
                                false,
                                Optional.empty());
                crashes.remove(service);
                crashes.put(service, new Crash(entry, nowNanos));
            }
        }
    }

    /** Forgets a crash once an instance is up. A restart that fails early does not hide it. */
    void listed(String service, List<Registration> listed) {
        if (crashes.containsKey(service)
                && listed.stream().anyMatch(it -> it.instance.status() == InstanceStatus.UP)) {
            crashes.remove(service);
        }
    }

    /** Forgets the crashes that are too old or too many, and returns their services. */
    List<String> expire(long nowNanos) {
        List<String> services = new ArrayList<>();
        for (Iterator<Map.Entry<String, Crash>> all = crashes.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<String, Crash> oldest = all.next();
            if (crashes.size() <= MAX_CRASHES
                    && nowNanos - oldest.getValue().nanos < REMEMBERED.toNanos()) {
                break;
            }
            services.add(oldest.getKey());
            all.remove();
        }
        return services;
    }
}
