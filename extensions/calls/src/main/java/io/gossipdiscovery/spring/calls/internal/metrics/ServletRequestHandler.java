package io.gossipdiscovery.spring.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.metrics.ServedRequests.Failure;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import io.micrometer.observation.Observation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.http.server.observation.ServerRequestObservationContext;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/** Counts the requests of Spring MVC and its gateway. */
public final class ServletRequestHandler extends ServedRequestHandler<ServerRequestObservationContext> {

    /** The attribute in which Spring MVC keeps an exception that it has turned into a status. */
    private static final String HANDLED_EXCEPTION = "org.springframework.web.servlet.DispatcherServlet.EXCEPTION";

    public ServletRequestHandler(ApplicationContext application) {
        super(application);
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ServerRequestObservationContext;
    }

    @Override
    String path(ServerRequestObservationContext context) {
        return Objects.requireNonNullElse(
                request(context).getPathInfo(), request(context).getServletPath());
    }

    @Override
    @Nullable
    String header(ServerRequestObservationContext context, String name) {
        return request(context).getHeader(name);
    }

    @Override
    int status(ServerRequestObservationContext context) {
        int status = Objects.requireNonNull(context.getResponse()).getStatus();
        return status >= 400 && isHarmless(error(context)) ? NO_OUTCOME : status;
    }

    /** A long poll that has nothing to report ends with status 503 by default. */
    private static boolean isHarmless(@Nullable Throwable error) {
        return error instanceof AsyncRequestTimeoutException || ClientExceptions.isDisconnect(error);
    }

    @Override
    Failure failure(ServerRequestObservationContext context, int status) {
        return failure(request(context).getMethod(), context.getPathPattern(), status, error(context));
    }

    private static @Nullable Throwable error(ServerRequestObservationContext context) {
        return request(context).getAttribute(HANDLED_EXCEPTION) instanceof Throwable it ? it : context.getError();
    }

    private static HttpServletRequest request(ServerRequestObservationContext context) {
        return Objects.requireNonNull(context.getCarrier());
    }
}
