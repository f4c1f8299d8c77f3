package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Polls one remote site for its instances, and tells the local cluster whether that site is
 * connected. Used on the event loop.
 */
public final class Link {
    private static final Logger log = BackgroundLog.getLogger(Link.class);

    /**
     * Each changed instance in a response delays the next poll by this amount, up to a maximum.
     * Every change must be gossiped, so the delay limits how much traffic another site can cause in
     * this cluster.
     */
    private static final Duration PAUSE_PER_CHANGE = Duration.ofNanos(500_000);

    private static final int MAX_PAUSED_CHANGES = 2000;

    private final LinkContext context;
    private final LinkSettings config;
    private final SiteImports imports;
    private final SitePoller poller;

    /** The index of this link in the settings, which determines the failover order. */
    private final int position;

    /** The state of the link, or null before the first poll. */
    private @Nullable LinkState state;

    private SiteLink report;
    private boolean hasFailed;

    private Link(LinkContext context, LinkKeys keys, ImportQuota quota, LocalAddresses addresses) {
        this.context = context;
        config = keys.link();
        position = context.config().links().indexOf(config);
        List<String> wanted = config.wanted();
        imports = new SiteImports(context, config, quota, addresses);
        poller = new SitePoller(context, keys, wanted, new Results());
        report = new SiteLink(
                context.config().name(),
                config.site(),
                position,
                wanted.isEmpty() ? State.EXPORT_ONLY : State.CONNECTING,
                context.scheduler().now(),
                Duration.ZERO,
                "",
                context.weight().percent());
    }

    /**
     * Creates the links of a node, which share one import quota. They start with the first call to
     * {@link #tick}.
     */
    public static List<Link> of(LinkContext context, List<LinkKeys> keys) {
        ImportQuota quota = new ImportQuota();
        LocalAddresses addresses = new LocalAddresses(context.node());
        return keys.stream().map(it -> new Link(context, it, quota, addresses)).toList();
    }

    /**
     * Announces the state of the link to the cluster. Throws if the node is closed or its metadata
     * is full.
     */
    public void announce() {
        context.node().externalInstances().announce(report);
    }

    /**
     * Runs the link's timeouts and checks, and announces changes of its state. Polling starts only
     * after this node has joined its own cluster.
     */
    public void tick(long nowNanos) {
        guarded(() -> {
            if (report.homeWeight() != context.weight().percent()) {
                report(report.state(), report.roundTrip(), report.problem());
            }
            if (state != null) {
                poller.tick(nowNanos);
                state.tick(nowNanos);
                publish(state);
                if (report.state() == State.LINKED) {
                    imports.checkReachability(nowNanos);
                }
            } else if (report.state() == State.CONNECTING
                    && !context.node().joinStatus().isJoining()) {
                state = new LinkState(report.home(), config.site(), nowNanos);
                poller.tick(nowNanos);
            }
        });
    }

    /** Stops polling. The instances that were already imported stay in the catalog. */
    public void stop() {
        poller.stop();
        state = null;
        guarded(() -> report(State.DISCONNECTED, Duration.ZERO, "link node has stopped"));
    }

    private final class Results implements SitePoller.Listener {
        private int changes;

        @Override
        public Duration answered(PollResponse answer, InstanceBatches groups, Duration roundTrip) {
            LinkState current = state;
            changes = MAX_PAUSED_CHANGES;
            if (current != null) {
                guarded(() -> {
                    boolean isFirst = current.state() != State.LINKED;
                    changes = imports.apply(
                            answer, groups, isFirst, context.scheduler().nanoTime());
                    current.answered(context.scheduler().nanoTime(), roundTrip, imports.problem(answer));
                    publish(current);
                });
            }
            return PAUSE_PER_CHANGE.multipliedBy(Math.min(changes, MAX_PAUSED_CHANGES));
        }

        @Override
        public void failed(PollFailure failure) {
            if (state != null) {
                state.failed(context.scheduler().nanoTime(), failure);
            }
        }
    }

    private void publish(LinkState current) {
        report(
                current.state(),
                current.roundTrip(),
                current.problem().isEmpty() || !isAloneOnLoopback()
                        ? current.problem()
                        : "this link node gossips only on loopback, and has found no node of its own site");
    }

    /**
     * Returns whether the link port is open to the network, while the node gossips on loopback and
     * has no peers. This misconfiguration gets a message of its own, because it would otherwise
     * look like a fault of the other site.
     */
    private boolean isAloneOnLoopback() {
        return context.node().self().address().isLoopback()
                && context.node().members().size() == 1
                && context.config()
                        .listen()
                        .filter(it -> !it.getAddress().isLoopbackAddress())
                        .isPresent();
    }

    private void report(State next, Duration roundTrip, String problem) {
        SiteLink old = report;
        Instant since = next == old.state() ? old.since() : context.scheduler().now();
        report = new SiteLink(
                old.home(),
                old.site(),
                order(next),
                next,
                since,
                roundTrip,
                problem,
                context.weight().percent());
        if (next != old.state() || !report.problem().equals(old.problem())) {
            log(next, problem);
        }
        if (!report.equals(old)) {
            announce();
        }
    }

    /**
     * Returns the remote site's position in the failover order, which this node announces to the
     * cluster. A disconnected site is moved to the end.
     *
     * <p>If all nodes that run links stop, callers can no longer tell which sites are connected.
     * The last announced order then leads them to a site that was working.
     */
    private int order(State next) {
        if (state == null) {
            return report.order(); // the link has stopped
        }

        return position + (next == State.DISCONNECTED ? SiteLink.MAX_LINKS : 0);
    }

    private void log(State next, String problem) {
        String effect = switch (next) {
            case LINKED -> "works";
            case DISCONNECTED -> "is disconnected, and this node keeps its imports";

            default -> "does not work yet, and this node tries again";
        };
        if (problem.isEmpty()) {
            log.info("The link to {} {}", config.site(), effect);
        } else if (state == null) {
            log.info("The link to {} has stopped", config.site());
        } else {
            log.warn("The link to {} {}. Problem: {}", config.site(), effect, problem);
        }
    }

    /**
     * Runs an action and catches its exceptions, so that the link's timers keep running. If
     * processing the other site's responses keeps throwing, the link eventually counts as
     * disconnected.
     */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (IllegalStateException e) {
            log.debug("The link to {} has no running node", config.site(), e);
        } catch (RuntimeException | OutOfMemoryError e) {
            ThreadFailureGuard.reportIfFatal(e);
            if (!hasFailed) {
                log.error("The link to {} has failed, and tries again", config.site(), e);
            }
            hasFailed = true;
        }
    }
}
