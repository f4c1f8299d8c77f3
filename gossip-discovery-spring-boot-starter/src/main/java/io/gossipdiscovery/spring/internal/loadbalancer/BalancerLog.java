package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.BalancerEvent;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.spring.internal.node.CallingNode;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes what the balancer of one service has found to the log, and to the history of a member. */
public record BalancerLog(String service, CallingNode node) {
    private static final Logger log = BackgroundLog.getLogger(BalancerLog.class);

    /** Reports an event if it is about an outlier. */
    public void outlier(BalancerEvent event) {
        Target target = event.target();
        Optional<CatalogEntry> entry = find(target);
        if (event.kind() == BalancerEvent.Kind.OUTLIER_CLEARED) {
            about(entry, log.atInfo()).log("{} at {} is no longer an outlier: {}", nameOf(entry), target, event.text());
        } else if (event.kind() == BalancerEvent.Kind.OUTLIER_FOUND) {
            String version = entry.map(it -> it.instance().version())
                    .filter(it -> !it.isEmpty())
                    .map(it -> " (version " + it + ")")
                    .orElse("");
            about(entry, log.atWarn())
                    .log("{} at {}{} is an outlier: {}", nameOf(entry), target, version, event.text());
            ifMember(entry, (member, it) -> addToHistory(member, it, HistoryEntry.Kind.OUTLIER, event.text()));
        }
    }

    /**
     * Reports an ejection. Unless the connection merely timed out, the instance's node learns of it too, and can warn that
     * it may have registered a wrong address.
     */
    public void ejected(Target target, ConnectionFailure failure) {
        Optional<CatalogEntry> entry = find(target);
        about(entry, log.atInfo())
                .addKeyValue("failure", failure)
                .log(
                        "Ejected {} at {}, because {}. It gets its calls back as soon as it answers a trial call",
                        nameOf(entry),
                        target,
                        text(failure));
        ifMember(entry, (member, it) -> {
            addToHistory(member, it, HistoryEntry.Kind.EJECTED, failure.name());
            if (failure != ConnectionFailure.TIMED_OUT) {
                member.reportUnreachable(it.node(), it.instance());
            }
        });
    }

    private static String text(ConnectionFailure failure) {
        return switch (failure) {
            case REFUSED -> "the connection was refused, or there is no route to its host";
            case TIMED_OUT -> "the connection timed out";
            case UNKNOWN_HOST -> "its host name is unknown";
            case TLS -> "the TLS handshake failed";
            case BROKEN -> "the connection broke";
        };
    }

    /** Returns empty if the instance has gone, or comes from another registry. */
    private Optional<CatalogEntry> find(Target target) {
        return node.catalog().all(service).stream()
                .filter(entry -> Target.of(entry.instance()).equals(target))
                .findFirst();
    }

    private String nameOf(Optional<CatalogEntry> entry) {
        return entry.map(it -> it.instance().service() + "/" + it.instance().id())
                .orElse(service);
    }

    private LoggingEventBuilder about(Optional<CatalogEntry> entry, LoggingEventBuilder line) {
        LoggingEventBuilder named = line.addKeyValue("instance", nameOf(entry));
        return entry.map(it -> named.addKeyValue("member", it.node())).orElse(named);
    }

    private void ifMember(Optional<CatalogEntry> entry, BiConsumer<Node, CatalogEntry> action) {
        if (node.running().orElse(null) instanceof Node member) {
            entry.ifPresent(it -> action.accept(member, it));
        }
    }

    private static void addToHistory(Node running, CatalogEntry entry, HistoryEntry.Kind kind, String detail) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        running.members().stream()
                .filter(it -> it.id().equals(entry.node()))
                .findAny()
                .map(member -> new HistoryEntry(now, kind, member).withDetail(detail))
                .ifPresent(running.history()::add);
    }
}
