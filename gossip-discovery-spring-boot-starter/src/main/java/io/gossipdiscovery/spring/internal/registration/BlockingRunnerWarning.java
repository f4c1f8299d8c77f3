package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.spring.internal.node.DaemonThreads;
import io.gossipdiscovery.spring.internal.node.StartupJoin;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Warns if a long-running {@code ApplicationRunner} or {@code CommandLineRunner} keeps the
 * application from becoming ready, and thus from getting calls.
 */
public final class BlockingRunnerWarning
        implements ApplicationListener<SpringApplicationEvent>, AutoCloseable {
    /**
     * How long all {@code ApplicationRunner} and {@code CommandLineRunner} beans may run in total
     * before a warning is logged.
     */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(BlockingRunnerWarning.class);

    private final ApplicationContext context;
    private final Duration limit;
    private final ScheduledExecutorService timer = DaemonThreads.named("gossip-runner-warning");

    public BlockingRunnerWarning(ApplicationContext context, Duration limit) {
        this.context = context;
        this.limit = limit;
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationStartedEvent started
                && started.getApplicationContext() == context) {
            warnLater(Thread.currentThread());
        } else if (event instanceof ApplicationReadyEvent ready
                && ready.getApplicationContext() == context) {
            close();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void warnLater(Thread main) {
        timer.schedule(() -> warn(main), limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void warn(Thread main) {
        String runner = runnerIn(main.getStackTrace());
        if (runner.startsWith(StartupJoin.class.getName())) {
            // The runner that is blocking is our own StartupJoin, which logs why it waits. Check
            // again later instead of warning.
            warnLater(main);
            return;
        }
        log.warn(
                "This application gets no calls yet, because {} is still running after {} s. It is"
                        + " STARTING until all runners have returned. Move work that never ends to a"
                        + " thread of its own.",
                runner,
                limit.toSeconds());
    }

    /** Returns the first method outside Spring that {@code SpringApplication} has called. */
    private static String runnerIn(StackTraceElement[] frames) {
        String runner = "a runner";
        for (StackTraceElement frame : frames) {
            String type = frame.getClassName();
            if (type.equals(SpringApplication.class.getName())) {
                break;
            }
            if (!type.matches("(org\\.springframework|java|jdk)\\..*|.*\\$\\$.*")) {
                runner = type + "." + frame.getMethodName();
            }
        }
        return runner;
    }
}
