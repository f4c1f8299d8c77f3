package io.gossipdiscovery.demo;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes {@code /latest} slow or failing after a request such as {@code POST /fault/SLOW}, and stops
 * the application after {@code POST /exit}. The demonstration adds it to its instances. It is not
 * part of the sample's jar.
 */
@SuppressWarnings("serial")
public final class Faults extends HttpFilter {
    static final String PATH = "/fault/";
    static final String EXIT_PATH = "/exit";
    private static final Duration DELAY = Duration.ofMillis(800);

    /** What is wrong with an instance. */
    enum Fault {
        NONE,
        SLOW,
        FAILING,
        /** Every fourth call fails. */
        PARTLY_FAILING
    }

    private final AtomicInteger calls = new AtomicInteger();
    private volatile Fault fault = Fault.NONE;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = request.getRequestURI();
        if (path.startsWith(PATH) && request.getMethod().equals("POST")) {
            fault = Fault.valueOf(path.substring(PATH.length()));
        } else if (path.equals(EXIT_PATH) && request.getMethod().equals("POST")) {
            // The shutdown waits for running requests, so this thread must not wait for it.
            new Thread(() -> System.exit(0)).start();
        } else if (path.equals("/latest") && failsNextCall()) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        } else {
            if (path.equals("/latest") && fault == Fault.SLOW) {
                LockSupport.parkNanos(DELAY.toNanos());
            }
            chain.doFilter(request, response);
        }
    }

    private boolean failsNextCall() {
        return fault == Fault.FAILING || fault == Fault.PARTLY_FAILING && calls.incrementAndGet() % 4 == 0;
    }
}
