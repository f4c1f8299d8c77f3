package io.gossipdiscovery.spring.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.metrics.ServedRequests.Failure;
import io.micrometer.observation.Observation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;

/** Counts the requests of WebFlux and its gateway. */
public final class WebFluxRequestHandler extends ServedRequestHandler<ServerRequestObservationContext> {

    /** The gateway keeps the pattern of its route in this attribute, and not in the observation. */
    private static final String GATEWAY_PATTERN =
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayPredicateMatchedPathAttr";

    public WebFluxRequestHandler(ApplicationContext application) {
        super(application);
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ServerRequestObservationContext;
    }

    @Override
    String path(ServerRequestObservationContext context) {
        return request(context).getPath().pathWithinApplication().value();
    }

    @Override
    @Nullable
    String header(ServerRequestObservationContext context, String name) {
        return request(context).getHeaders().getFirst(name);
    }

    @Override
    int status(ServerRequestObservationContext context) {
        // An aborted upload can fail the handler before Spring learns that the connection has
        // closed.
        Throwable error = context.getError();
        if (context.isConnectionAborted()
                || error != null && error.getClass().getSimpleName().equals("AbortedException")) {
            return NO_OUTCOME;
        }
        HttpStatusCode status = Objects.requireNonNull(context.getResponse()).getStatusCode();
        return status == null ? 200 : status.value();
    }

    @Override
    Failure failure(ServerRequestObservationContext context, int status) {
        String route =
                context.getPathPattern() == null && context.getAttributes().get(GATEWAY_PATTERN) instanceof String it
                        ? it
                        : context.getPathPattern();
        return failure(request(context).getMethod().name(), route, status, context.getError());
    }

    private static ServerHttpRequest request(ServerRequestObservationContext context) {
        return Objects.requireNonNull(context.getCarrier());
    }
}
