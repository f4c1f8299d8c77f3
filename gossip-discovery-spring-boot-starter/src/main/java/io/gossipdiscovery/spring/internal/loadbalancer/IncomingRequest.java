package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.calls.balancer.Outcome;
import io.micrometer.observation.NullObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * What the load balancer needs to know about the request that the application is serving. The request's
 * {@link Observation} carries this object to every thread to which the application propagates the observation.
 * Observations can be switched off, so the Reactor context or the servlet request is a second source.
 */
public final class IncomingRequest {

    private static final boolean HAS_SERVLETS =
            ClassUtils.isPresent("jakarta.servlet.ServletRequest", IncomingRequest.class.getClassLoader())
                    && ClassUtils.isPresent(
                            "org.springframework.web.context.request.RequestContextHolder",
                            IncomingRequest.class.getClassLoader());

    /**
     * Gives access to the current observation scope of a thread, which all {@link ObservationRegistry} instances share.
     */
    private static final ObservationRegistry SCOPES = ObservationRegistry.create();

    private final @Nullable String failoverHeader;
    private volatile boolean hasHungUp;

    private IncomingRequest(@Nullable String failoverHeader) {
        this.failoverHeader = failoverHeader;
    }

    /** Returns whether the request being served is a call to this service that has failed over from another site. */
    static boolean isFailoverOf(String service, ContextView context) {
        IncomingRequest request =
                context.hasKey(IncomingRequest.class) ? context.get(IncomingRequest.class) : ofThisThread();
        return request != null && service.equalsIgnoreCase(request.failoverHeader);
    }

    /**
     * Determines why a call was cancelled: either a time limiter fired, or the client of the
     * incoming request disconnected.
     */
    static Outcome outcomeOfCancellation(ContextView context) {
        IncomingRequest request = context.getOrDefault(IncomingRequest.class, null);
        return request != null && request.hasHungUp ? Outcome.ABANDONED : Outcome.CANCELLED;
    }

    private static @Nullable IncomingRequest ofThisThread() {
        // Search the enclosing scopes too, because an HTTP client without an ObservationRegistry opens a no-op
        // observation that hides the current one.
        for (Observation.Scope scope = SCOPES.getCurrentObservationScope();
                scope != null;
                scope = scope.getPreviousObservationScope()) {
            if (scope.getCurrentObservation() instanceof NullObservation) {
                return null; // the thread has switched to work that has no observation
            }
            for (ObservationView it = scope.getCurrentObservation();
                    it != null;
                    it = it.getContextView().getParentObservation()) {
                IncomingRequest found = it.getContextView().get(IncomingRequest.class);
                if (found != null) {
                    return found;
                }
            }
        }
        return HAS_SERVLETS ? ServletFilter.current() : null;
    }

    /** Records the {@link FailoverHeader} of a servlet request. */
    public static final class ServletFilter extends OncePerRequestFilter implements Ordered {

        private static final String ATTRIBUTE = IncomingRequest.class.getName();

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            IncomingRequest incoming = new IncomingRequest(request.getHeader(FailoverHeader.NAME));
            request.setAttribute(ATTRIBUTE, incoming);
            ServerHttpObservationFilter.findObservationContext(request)
                    .ifPresent(it -> it.put(IncomingRequest.class, incoming));
            chain.doFilter(request, response);
        }

        private static @Nullable IncomingRequest current() {
            try {
                return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes it
                                && it.getRequest().getAttribute(ATTRIBUTE) instanceof IncomingRequest found
                        ? found
                        : null;
            } catch (RuntimeException e) {
                // This thread has inherited a request that has ended. What such a request throws
                // depends on the server.
                return null;
            }
        }

        /** Runs after Spring Security, and before the application's unordered filters, which may forward the request. */
        @Override
        public int getOrder() {
            return 0;
        }
    }

    /**
     * Records the {@link FailoverHeader} of a WebFlux request, and whether its client disconnects. The server signals a
     * disconnect by cancelling the request. This filter runs first, so that it cannot mistake a cancellation by another
     * filter for a disconnect.
     */
    public static final class WebFluxFilter implements WebFilter, Ordered {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            IncomingRequest incoming =
                    new IncomingRequest(exchange.getRequest().getHeaders().getFirst(FailoverHeader.NAME));
            ServerRequestObservationContext.findCurrent(exchange.getAttributes())
                    .ifPresent(it -> it.put(IncomingRequest.class, incoming));
            return chain.filter(exchange)
                    .contextWrite(context -> context.put(IncomingRequest.class, incoming))
                    .doOnCancel(() -> incoming.hasHungUp = true);
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
