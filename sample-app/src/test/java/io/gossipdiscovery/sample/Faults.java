package io.gossipdiscovery.sample;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes {@code /hello} slow or failing after {@code POST /fault/SLOW} or {@code /fault/FAILING}.
 * The demonstration adds it to its instances. It is not part of the sample's jar.
 */
@SuppressWarnings("serial")
public final class Faults extends HttpFilter {
    static final String PATH = "/fault/";
    private static final Duration DELAY = Duration.ofMillis(800);

    /** What is wrong with an instance. */
    enum Fault {
        NONE,
        SLOW,
        FAILING
    }

    private volatile Fault fault = Fault.NONE;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = request.getRequestURI();
        if (path.startsWith(PATH) && request.getMethod().equals("POST")) {
            fault = Fault.valueOf(path.substring(PATH.length()));
            response.getWriter().write("{}");
        } else if (path.equals("/hello") && fault == Fault.FAILING) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        } else {
            if (path.equals("/hello") && fault == Fault.SLOW) {
                LockSupport.parkNanos(DELAY.toNanos());
            }
            chain.doFilter(request, response);
        }
    }
}
