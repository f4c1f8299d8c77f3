package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.internal.common.TextSanitizer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * An SLF4J provider that writes to standard error once a command has turned logging on. It replaces
 * SLF4J's simple logger, which would clutter each message with structured key-value pairs.
 */
public final class Log implements SLF4JServiceProvider {
    private static volatile boolean isShown;

    /** Turns logging on, from the level INFO upwards. */
    public static void show() {
        isShown = true;
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return Lines::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}

    private static final class Lines extends LegacyAbstractLogger implements LoggingEventAware {
        private static final long serialVersionUID = 1L;

        Lines(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return isShown;
        }

        @Override
        public boolean isWarnEnabled() {
            return isShown;
        }

        @Override
        public boolean isErrorEnabled() {
            return isShown;
        }

        @Override
        protected @Nullable String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        public void log(LoggingEvent event) {
            handleNormalizedLoggingCall(
                    event.getLevel(), null, event.getMessage(), event.getArgumentArray(), event.getThrowable());
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, @Nullable Marker marker, String pattern, Object[] arguments, @Nullable Throwable error) {
            if (error != null) {
                FatalErrors.check(error);
            }
            String text = String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments));
            Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            System.err.println(now + " " + level + " gossip: " + TextSanitizer.escape(text));
            if (error != null) {
                error.printStackTrace();
            }
        }
    }
}
