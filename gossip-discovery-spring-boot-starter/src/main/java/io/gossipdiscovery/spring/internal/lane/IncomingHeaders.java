package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.internal.transport.encryption.LaneMarks;
import io.micrometer.observation.NullObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import io.micrometer.observation.transport.ReceiverContext;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMessage;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import reactor.util.context.ContextView;

import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;

/**
 * The headers of an incoming request that decide where the calls made for it go. They are carried
 * by the request's {@link Observation}, so they reach every thread to which the application
 * propagates it. Observations can be switched off, so the request itself is a second source.
 *
 * <p>This is no record, because its {@code toString} would put the mark into logs.
 */
public final class IncomingHeaders {

    /** The header with which a call arrives that has failed over from another site. */
    public static final String FAILOVER = "Gossip-Failover";

    public static final IncomingHeaders NONE = new IncomingHeaders(null, null);

    private static final boolean HAS_SERVLETS =
            ClassUtils.isPresent(
                            "jakarta.servlet.ServletRequest",
                            IncomingHeaders.class.getClassLoader())
                    && ClassUtils.isPresent(
                            "org.springframework.web.context.request.RequestContextHolder",
                            IncomingHeaders.class.getClassLoader());

    /** All registries share the current scope of a thread, so any of them can read it. */
    private static final ObservationRegistry SCOPES = ObservationRegistry.create();

    /** The mark of a lane, which has not been verified. */
    final @Nullable String mark;

    private final @Nullable String failover;

    private IncomingHeaders(@Nullable String mark, @Nullable String failover) {
        this.mark = mark;
        this.failover = failover;
    }

    public static IncomingHeaders of(HttpHeaders headers) {
        return new IncomingHeaders(only(headers.get(LaneMarks.HEADER)), headers.getFirst(FAILOVER));
    }

    /** Returns the value of a header, or null if it is missing or repeated. */
    static @Nullable String only(@Nullable Collection<String> values) {
        return values != null && values.size() == 1 ? values.iterator().next() : null;
    }

    /** Returns the headers of the request that a reactive pipeline serves. */
    public static IncomingHeaders current(ContextView context) {
        return context.hasKey(IncomingHeaders.class)
                ? context.get(IncomingHeaders.class)
                : current();
    }

    /** Returns the headers of the request that this thread serves. */
    public static IncomingHeaders current() {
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

    /**
     * Returns whether the request is a call to this service that has failed over from another site.
     */
    public boolean isFailoverOf(String service) {
        return service.equalsIgnoreCase(failover);
    }

    /** Copies the headers of each incoming HTTP request into its observation. */
    public static final class Handler implements ObservationHandler<ReceiverContext<?>> {
        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof ReceiverContext;
        }

        @Override
        public void onStart(ReceiverContext<?> context) {
            Object request = context.getCarrier();
            context.put(
                    IncomingHeaders.class,
                    request instanceof HttpMessage reactive
                            ? of(reactive.getHeaders())
                            : HAS_SERVLETS ? Servlets.of(request) : NONE);
        }
    }

    /** Isolates the servlet API, so that it is loaded only if it is on the class path. */
    private static final class Servlets {
        static IncomingHeaders current() {
            try {
                return RequestContextHolder.getRequestAttributes()
                                instanceof ServletRequestAttributes it
                        ? of(it.getRequest())
                        : NONE;
            } catch (IllegalStateException e) {
                return NONE; // this thread has inherited a request that has already ended
            }
        }

        static IncomingHeaders of(@Nullable Object carrier) {
            if (!(carrier instanceof HttpServletRequest request)) {
                return NONE;
            }
            Enumeration<String> marks = request.getHeaders(LaneMarks.HEADER);
            return new IncomingHeaders(
                    marks == null ? null : only(Collections.list(marks)),
                    request.getHeader(FAILOVER));
        }
    }
}
