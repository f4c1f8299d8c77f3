package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/** Logs once why this node ignores an instance of a member. Event loop only. */
public final class DroppedInstanceLogger implements MemberListener {
    /**
     * Maximum number of warnings about ignored instances. At the limit, nothing more is logged
     * until {@link #PAUSE} has passed.
     */
    private static final int MAX_WARNINGS = 100;

    private static final Duration PAUSE = Duration.ofHours(1);

    private final Logger log;
    private final InstantSource clock;
    private final Set<String> logged = new HashSet<>();
    private Instant lastWarning = Instant.EPOCH;

    /**
     * Creates a listener that writes to the given logger.
     *
     * @param log must not block, because it is called on the event loop
     */
    public DroppedInstanceLogger(Logger log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    @Override
    public void recordDropped(NodeId owner, String reason) {
        if (logged.size() == MAX_WARNINGS && clock.instant().isAfter(lastWarning.plus(PAUSE))) {
            logged.clear();
        }
        if (logged.size() < MAX_WARNINGS && logged.add(owner.address() + " " + reason)) {
            lastWarning = clock.instant();
            log.warn("Ignored a part of what node {} announces: {}. Correct its registration", owner.address(), reason);
        }
    }
}
