package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationListener;

/**
 * Warns once if a registered application still gets no calls after a while, and says what it is
 * waiting for. An instance that is deliberately out of service causes no warning.
 */
public final class UnlistedWarning implements ApplicationListener<InstanceRegisteredEvent<?>>, AutoCloseable {

    /** How long after its registration an application may stay unlisted without a warning. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(UnlistedWarning.class);

    private final GossipAutoServiceRegistration registration;
    private final Duration limit;
    private final ScheduledExecutorService timer = DaemonThreads.named("gossip-status-timer");

    public UnlistedWarning(GossipAutoServiceRegistration registration, Duration limit) {
        this.registration = registration;
        this.limit = limit;
    }

    @Override
    public void onApplicationEvent(InstanceRegisteredEvent<?> event) {
        if (event.getSource() == registration) {
            warnLater(Thread.currentThread());
        }
    }

    /** The listener must run on the thread that starts the application, to inspect it later. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void warnLater(Thread main) {
        timer.schedule(() -> warn(main), limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void warn(Thread main) {
        String startup = describeStartup(main.getStackTrace());
        if (startup.startsWith(StartupJoin.class.getName())) {
            // StartupJoin logs why it waits, so check again later instead of warning.
            warnLater(main);
            return;
        }
        for (String reason : registration.reasonsForNoCalls(startup)) {
            log.warn("This application is registered but gets no calls yet, because {}", reason);
        }
    }

    /** Names the first method outside Spring that {@code SpringApplication} is waiting for. */
    private static String describeStartup(StackTraceElement[] frames) {
        String method = "a runner or listener";
        for (StackTraceElement frame : frames) {
            String type = frame.getClassName();
            if (type.equals(SpringApplication.class.getName())) {
                return method + " is still running. Move work that never ends to a thread of its own.";
            }
            if (!type.matches("(org\\.springframework|java|jdk)\\..*|.*\\$\\$.*")) {
                method = type + "." + frame.getMethodName();
            }
        }
        return "it has not published ReadinessState.ACCEPTING_TRAFFIC, as SpringApplication does.";
    }
}
