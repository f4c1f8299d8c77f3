package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.internal.node.SubscribingLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Runs a check periodically, and changes this application's status so that callers avoid it while
 * the check fails. {@link HealthStatusTracker} defines the grace periods.
 */
abstract class StatusCheck extends SubscribingLifecycle {

    private static final Logger log = BackgroundLog.getLogger(StatusCheck.class);

    /** The number of checks that may hang at the same time. At the limit, no further one begins. */
    static final int MAX_HANGING = 64;

    private final AtomicBoolean hasThrown = new AtomicBoolean();
    private final GossipAutoServiceRegistration registration;
    private final String subject;
    private final Duration interval;

    /**
     * Creates a check that has not started yet.
     *
     * @param subject names what is checked in the log, such as "health group 'readiness'"
     * @param interval the time between a check that passes and the next one, at least a second
     */
    StatusCheck(GossipAutoServiceRegistration registration, String subject, Duration interval) {
        super(DEFAULT_PHASE);
        this.registration = registration;
        this.subject = subject;
        this.interval = interval;
    }

    /**
     * Validates the properties before each start. Returns false if there is nothing to check.
     *
     * @throws io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException if a
     *     property is invalid
     */
    protected abstract boolean prepare();

    /**
     * Returns the status that the instance should have. It may block. An empty result means that
     * there is nothing to check, and ends the checks.
     */
    protected abstract Optional<InstanceStatus> check();

    /**
     * Explains for the log why a check result keeps this instance from getting calls. Returns empty if the result
     * allows calls, or if the instance is deliberately out of service.
     */
    protected Optional<String> explain(InstanceStatus result) {
        return Optional.empty();
    }

    /**
     * Starts the periodic check, and waits for its first result so that the status is known before
     * the application becomes ready.
     */
    @Override
    protected List<Subscription> subscribe() {
        return prepare() ? List.of(new Run().begin()) : List.of();
    }

    /**
     * The threads and state of the periodic check, from one start to the next stop. A check that
     * hangs, for example on a stale connection, does not block later checks.
     */
    private final class Run {
        private final ExecutorService checker =
                DaemonThreads.withoutQueue(DaemonThreads.factory("gossip-status-check"), MAX_HANGING);
        private final ScheduledExecutorService timer = DaemonThreads.named("gossip-status-timer");
        private final CompletableFuture<Void> firstResult = new CompletableFuture<>();
        private final HealthStatusTracker results = new HealthStatusTracker(interval.toSeconds());
        private InstanceStatus published = InstanceStatus.STARTING;

        Subscription begin() {
            registration.setCheckResult(StatusCheck.this, published);
            timer.scheduleWithFixedDelay(() -> update(this::tick), 0, 1, TimeUnit.SECONDS);
            DaemonThreads.await(firstResult, TimeUnit.SECONDS.toNanos(HealthStatusTracker.TIMEOUT_SECONDS));
            return this::end;
        }

        void end() {
            checker.shutdownNow();
            timer.shutdownNow();
        }

        private void tick() {
            results.tick();
            long now = results.now();
            if (results.startCheck()) {
                checker.execute(() -> checkOnce(now));
            }
        }

        private void checkOnce(long startedAt) {
            Optional<InstanceStatus> result = checkSafely();
            // No check follows an empty result, so it counts even if it is late.
            update(() -> results.add(result.orElse(InstanceStatus.UP), result.isEmpty() ? results.now() : startedAt));
            firstResult.complete(null);
            if (result.isEmpty()) {
                end();
            }
        }

        private Optional<InstanceStatus> checkSafely() {
            try {
                return check();
            } catch (RuntimeException | Error e) { // a health indicator may throw anything
                if (!checker.isShutdown() && !hasThrown.getAndSet(true)) {
                    log.warn(
                            "The check of the {} has thrown an exception, so callers will avoid this instance. The check runs on a background thread, where request-scoped beans are unavailable. To check another health group or none, set gossip.discovery.registration.health-group",
                            subject,
                            e);
                }
                return Optional.of(InstanceStatus.DOWN);
            }
        }

        private synchronized void update(Runnable change) {
            try {
                change.run();
                InstanceStatus status = results.status();
                if (status != published && !checker.isShutdown()) {
                    registration.setCheckResult(StatusCheck.this, status);
                    if (status != InstanceStatus.UP || published != InstanceStatus.STARTING) {
                        log.info("The {} now gives this instance the status {}", subject, status);
                    }
                    published = status;
                }
            } catch (OutOfMemoryError e) {
                // Rethrowing would cancel the periodic task. The next tick tries again.
            }
        }
    }
}
