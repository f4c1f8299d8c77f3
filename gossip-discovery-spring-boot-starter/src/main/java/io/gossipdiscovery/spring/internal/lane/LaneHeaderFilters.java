package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Check the lane header of each incoming request, and hand its {@link IncomingHeaders} to the calls
 * that it causes. They answer a {@link LaneException} with its message.
 */
public final class LaneHeaderFilters {
    private static final String TEXT = "text/plain;charset=UTF-8";

    /** A cache must not serve the refusal to requests without the lane header. */
    private static final String NO_STORE = "no-store";

    private LaneHeaderFilters() {}

    /** The filter for servlets. A separate management server does not get it. */
    public static final class ForServlets extends OncePerRequestFilter implements Ordered {
        private final Supplier<Lanes> lanes;

        /**
         * The server creates its filters early, when the beans behind the lanes should not exist
         * yet.
         */
        public ForServlets(Supplier<Lanes> lanes) {
            this.lanes = lanes;
        }

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            try {
                if (request.getAttribute(IncomingHeaders.ATTRIBUTE) == null) {
                    admit(request);
                }
                chain.doFilter(request, response);
            } catch (RuntimeException | ServletException e) {
                LaneException refusal = LaneException.in(e).orElse(null);
                if (refusal == null || response.isCommitted()) {
                    throw e;
                }
                response.reset();
                response.setStatus(refusal.status);
                response.setContentType(TEXT);
                response.setHeader(HttpHeaders.CACHE_CONTROL, NO_STORE);
                response.getOutputStream().write(refusal.body());
            }
        }

        private void admit(HttpServletRequest request) {
            LaneHeader laneHeader = request.getHeader(LaneHeader.NAME) == null
                    ? null
                    : lanes.get().admit(Collections.list(request.getHeaders(LaneHeader.NAME)));
            IncomingHeaders headers = new IncomingHeaders(laneHeader, request.getHeader(IncomingHeaders.FAILOVER));
            request.setAttribute(IncomingHeaders.ATTRIBUTE, headers);
            ServerHttpObservationFilter.findObservationContext(request)
                    .ifPresent(it -> it.put(IncomingHeaders.class, headers));
        }

        /** The error of an asynchronous handler arrives in a dispatch of its own. */
        @Override
        protected boolean shouldNotFilterAsyncDispatch() {
            return false;
        }

        /** Runs inside the filter that starts the observation of the request. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE + 2;
        }
    }

    /** The filter for WebFlux. */
    public static final class ForWebFlux implements WebFilter, Ordered {
        private final Lanes lanes;
        private final ApplicationContext application;

        public ForWebFlux(Lanes lanes, ApplicationContext application) {
            this.lanes = lanes;
            this.application = application;
        }

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            ApplicationContext serving = exchange.getApplicationContext();
            if (serving != null && serving.getParent() == application) {
                return chain.filter(exchange); // a separate management server inherits all filters
            }
            return Mono.defer(() -> admit(exchange, chain)).onErrorResume(e -> refuse(exchange.getResponse(), e));
        }

        private Mono<Void> admit(ServerWebExchange exchange, WebFilterChain chain) {
            HttpHeaders all = exchange.getRequest().getHeaders();
            List<String> laneHeaders = all.get(LaneHeader.NAME);
            IncomingHeaders headers = new IncomingHeaders(
                    laneHeaders == null ? null : lanes.admit(laneHeaders), all.getFirst(IncomingHeaders.FAILOVER));
            ServerRequestObservationContext.findCurrent(exchange.getAttributes())
                    .ifPresent(it -> it.put(IncomingHeaders.class, headers));
            return chain.filter(exchange).contextWrite(it -> it.put(IncomingHeaders.class, headers));
        }

        private static Mono<Void> refuse(ServerHttpResponse response, Throwable error) {
            LaneException refusal = LaneException.in(error).orElse(null);
            if (refusal == null || response.isCommitted()) {
                return Mono.error(error);
            }
            response.setRawStatusCode(refusal.status);
            response.getHeaders().set(HttpHeaders.CONTENT_TYPE, TEXT);
            response.getHeaders().setCacheControl(NO_STORE);
            return response.writeWith(Mono.just(response.bufferFactory().wrap(refusal.body())));
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
