package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.common.HostPort;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Writes cluster events to the log, identifying each member by its service name. Of the news about
 * other members, only a death and a pause are above DEBUG. The load balancer logs what affects this
 * application's calls.
 */
public final class ClusterEventLogger implements Consumer<HistoryEntry> {
    /** The shortest time between two lines about pauses of the same kind. The pauses in between are only counted. */
    private static final Duration PAUSE_INTERVAL = Duration.ofMinutes(1);

    /** This process logs its own pauses from this length, at which its callers begin to avoid it. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(1);

    private final Logger log;
    private final PauseLog ownPauses = new PauseLog(Level.WARN);
    private final PauseLog pausesOfPeers = new PauseLog(Level.INFO);

    /**
     * Creates an event consumer that writes cluster events to the given logger.
     *
     * @param log must not block, because it is called on the event loop
     */
    public ClusterEventLogger(Logger log) {
        this.log = log;
    }

    @Override
    public void accept(HistoryEntry event) {
        switch (event.kind()) {
            case JOINED -> write(Level.DEBUG, event, "joined");
            case RESTARTED -> write(Level.DEBUG, event, "restarted");
            case LEFT -> write(Level.DEBUG, event, "left");
            case SUSPECTED -> write(Level.DEBUG, event, "is suspect: it does not reply");
            case RECOVERED -> recovered(event);
            case RETURNED -> write(Level.DEBUG, event, "answers again");
            case PAUSED -> paused(event);
            case DIED -> write(Level.INFO, event, "was " + event.detail());
            case ISOLATED ->
                write(
                        Level.WARN,
                        event,
                        "Several probes in a row got no reply. This node keeps the services it knows. If the other nodes are running, check its network.");
            case RECONNECTED -> write(Level.INFO, event, "Other nodes reply again");
            default -> {} // other events appear on the cluster page but are not logged
        }
    }

    private void recovered(HistoryEntry event) {
        Duration time = event.duration();
        if (event.evidence() == FailureEvidence.FROZEN && time != null) {
            pausesOfPeers.add(
                    event,
                    "accepted connections but did not reply for at least %s, as in a pause. It answers again. ",
                    time);
        } else {
            write(Level.DEBUG, event, "answers again");
        }
    }

    private void paused(HistoryEntry event) {
        Duration time = event.duration();
        if (time != null && time.compareTo(LONG_PAUSE) >= 0) {
            ownPauses.add(
                    event,
                    "This process did not run for at least %s. Check its garbage collection and its CPU limit.",
                    time);
        }
    }

    /** Writes lines about pauses at a limited rate. */
    private final class PauseLog {
        private final Level level;
        private Instant logged = Instant.EPOCH.minus(PAUSE_INTERVAL);
        private int skipped;

        PauseLog(Level level) {
            this.level = level;
        }

        void add(HistoryEntry event, String format, Duration time) {
            // The distance is absolute, because the wall clock may be set back.
            if (Duration.between(logged, event.at()).abs().compareTo(PAUSE_INTERVAL) < 0) {
                skipped++;
                return;
            }
            String text = format.formatted(Sentences.duration(time.toMillis()));
            write(level, event, skipped == 0 ? text : text + " Similar messages that were left out: " + skipped);
            logged = event.at();
            skipped = 0;
        }
    }

    private void write(Level level, HistoryEntry event, String text) {
        Member member = event.member();
        if (log.isEnabledForLevel(level)) {
            log.atLevel(level)
                    .addKeyValue("event", event.kind())
                    .addKeyValue("member", member == null ? null : member.id())
                    .log(member == null ? text : name(member) + " " + text);
        }
    }

    /** Returns the service and address of the member's first instance: "stock at 10.0.0.7:8080". */
    private static String name(Member member) {
        if (member.instances().isEmpty()) {
            return "Node " + member.id().address();
        }
        Instance first = member.instances().get(0);
        return first.service() + " at " + new HostPort(first.host(), first.port());
    }
}
