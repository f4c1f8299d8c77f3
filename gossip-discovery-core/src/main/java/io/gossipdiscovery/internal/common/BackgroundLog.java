package io.gossipdiscovery.internal.common;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Provides loggers that never block their caller. Writing a log line blocks if the console's pipe
 * is full or the disk is busy, and that must not stop an event loop or any other thread that others
 * depend on.
 *
 * <p>All these loggers share one daemon thread, which writes the lines in order and runs only while
 * there are lines to write. If 4,096 lines are waiting, further lines are dropped, and their number
 * is logged as soon as the log works again. Thread-safe.
 */
public final class BackgroundLog {
    /** Maximum number of lines that wait to be written. At the limit, new lines are dropped. */
    static final int MAX_WAITING_LINES = 4096;

    /** Maximum time that {@link #flush} waits. */
    private static final long FLUSH_MILLIS = 1_000;

    /**
     * The idle time after which the logging thread exits. It is short, because the thread is shared
     * by all nodes and is not shut down when they close.
     */
    private static final long IDLE_MILLIS = 50;

    private static final Executor WRITER = newWriter();
    private static final AtomicLong DROPPED_LINES = new AtomicLong();

    private BackgroundLog() {}

    /**
     * Returns a logger that queues its lines. A background thread writes them to the SLF4J logger
     * for {@code type}.
     */
    public static Logger getLogger(Class<?> type) {
        return new QueueingLogger(LoggerFactory.getLogger(type));
    }

    /**
     * Waits until the lines that were logged so far have been written, but at most for a second.
     * Call it when something stops, because the process may end right afterwards.
     */
    public static void flush() {
        CompletableFuture<Void> written = new CompletableFuture<>();
        if (offer(() -> written.complete(null))) {
            DaemonThreads.await(written, TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS));
        }
    }

    /**
     * Returns the stack of another thread as a cause for a log line, so that it is not written as
     * one long line.
     */
    public static Throwable stackOf(StackTraceElement[] stack) {
        Throwable position = new Throwable("The thread is here");
        position.setStackTrace(stack);
        return position;
    }

    private static void write(LoggingEventBuilder line, String text) {
        Runnable task = () -> {
            line.log(text);
            reportDroppedLines();
        };
        if (!offer(task)) {
            DROPPED_LINES.incrementAndGet();
        }
    }

    /** Queues a task for the log's thread, and returns false if the queue is full. */
    private static boolean offer(Runnable task) {
        try {
            WRITER.execute(task);
        } catch (RejectedExecutionException e) {
            return false;
        } catch (OutOfMemoryError e) {
            // The JVM cannot start the logging thread, so log on the calling thread. The message
            // must not be dropped, because it may be the only report that the JVM has run out of
            // threads.
            task.run();
        }
        return true;
    }

    private static void reportDroppedLines() {
        long dropped = DROPPED_LINES.getAndSet(0);
        if (dropped > 0) {
            LoggerFactory.getLogger(BackgroundLog.class)
                    .warn("Dropped {} log lines, because writing to the log was blocked", dropped);
        }
    }

    private static Executor newWriter() {
        ThreadPoolExecutor writer = new ThreadPoolExecutor(
                1,
                1,
                IDLE_MILLIS,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING_LINES),
                DaemonThreads.factory("gossip-log"));
        writer.allowCoreThreadTimeOut(true);
        return writer;
    }

    /** Formats each line at once, because its arguments may change, and writes it later. */
    @SuppressWarnings("serial")
    private static final class QueueingLogger extends LegacyAbstractLogger implements LoggingEventAware {
        private final Logger target;

        QueueingLogger(Logger target) {
            this.target = target;
            name = target.getName();
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            write(target.atLevel(level).setCause(cause), MessageFormatter.basicArrayFormat(pattern, arguments));
        }

        /** Logs an event from SLF4J's fluent API, including its key-value pairs. */
        @Override
        public void log(LoggingEvent event) {
            LoggingEventBuilder line = target.atLevel(event.getLevel()).setCause(event.getThrowable());
            if (event.getKeyValuePairs() != null) {
                event.getKeyValuePairs().forEach(pair -> line.addKeyValue(pair.key, pair.value));
            }
            write(line, MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()));
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return QueueingLogger.class.getName();
        }

        @Override
        public boolean isTraceEnabled() {
            return target.isTraceEnabled();
        }

        @Override
        public boolean isDebugEnabled() {
            return target.isDebugEnabled();
        }

        @Override
        public boolean isInfoEnabled() {
            return target.isInfoEnabled();
        }

        @Override
        public boolean isWarnEnabled() {
            return target.isWarnEnabled();
        }

        @Override
        public boolean isErrorEnabled() {
            return target.isErrorEnabled();
        }
    }
}
