package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.micrometer.observation.NullObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.util.context.ContextView;

/**
 * The headers of an incoming request that decide where the calls made for it go. They are carried
 * by the request's {@link Observation}, so they reach every thread to which the application
 * propagates it. Observations can be switched off, so the request itself is a second source.
 */
public final class IncomingHeaders {

    /** The header with which a call arrives that has failed over from another site. */
    public static final String FAILOVER = "Gossip-Failover";

    public static final IncomingHeaders NONE = new IncomingHeaders(null, null);

    private static final boolean HAS_SERVLETS =
            ClassUtils.isPresent("jakarta.servlet.ServletRequest", IncomingHeaders.class.getClassLoader())
                    && ClassUtils.isPresent(
                            "org.springframework.web.context.request.RequestContextHolder",
                            IncomingHeaders.class.getClassLoader());

    /** All registries share the current scope of a thread, so any of them can read it. */
    private static final ObservationRegistry SCOPES = ObservationRegistry.create();

    /** Takes precedence on a thread that works for a request without having its observation. */
    private static final ThreadLocal<@Nullable IncomingHeaders> LENT = new ThreadLocal<>();

    static final String ATTRIBUTE = IncomingHeaders.class.getName();

    /** The lane header, which has been verified. */
    final @Nullable LaneHeader laneHeader;

    private final @Nullable String failover;

    IncomingHeaders(@Nullable LaneHeader laneHeader, @Nullable String failover) {
        this.laneHeader = laneHeader;
        this.failover = failover;
    }

    /** Returns the headers of the request that a reactive pipeline serves. */
    public static IncomingHeaders current(ContextView context) {
        return context.hasKey(IncomingHeaders.class) ? context.get(IncomingHeaders.class) : current();
    }

    /** Returns the headers of the request that this thread serves. */
    public static IncomingHeaders current() {
        IncomingHeaders lent = LENT.get();
        if (lent != null) {
            return lent;
        }
        // A client without a registry hides the current observation behind an empty one, so the
        // enclosing scopes count too.
        for (Observation.Scope scope = SCOPES.getCurrentObservationScope();
                scope != null;
                scope = scope.getPreviousObservationScope()) {
            if (scope.getCurrentObservation() instanceof NullObservation) {
                return NONE; // the thread has switched to work that has no observation
            }
            for (ObservationView it = scope.getCurrentObservation();
                    it != null;
                    it = it.getContextView().getParentObservation()) {
                IncomingHeaders found = it.getContextView().get(IncomingHeaders.class);
                if (found != null) {
                    return found;
                }
            }
        }
        return HAS_SERVLETS ? Servlets.current() : NONE;
    }

    /** Does some work on this thread, with these headers as the {@link #current()} ones. */
    <T> T during(Supplier<T> work) {
        IncomingHeaders before = LENT.get();
        LENT.set(this);
        try {
            return work.get();
        } finally {
            LENT.set(before);
        }
    }

    /**
     * Returns whether the request is a call to this service that has failed over from another site.
     */
    public boolean isFailoverOf(String service) {
        return service.equalsIgnoreCase(failover);
    }

    /** Isolates the servlet API, so that it is loaded only if it is on the class path. */
    private static final class Servlets {
        static IncomingHeaders current() {
            try {
                return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes it
                                && it.getRequest().getAttribute(ATTRIBUTE) instanceof IncomingHeaders found
                        ? found
                        : NONE;
            } catch (RuntimeException e) {
                // This thread has inherited a request that has ended. What such a request throws
                // depends on the server.
                return NONE;
            }
        }
    }
}
