package io.gossipdiscovery.demo;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Stops the application gracefully after {@code POST /exit}, because Windows has no SIGTERM. */
@SuppressWarnings("serial")
public final class ExitFilter extends HttpFilter {
    static final String PATH = "/exit";

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getRequestURI().equals(PATH) && request.getMethod().equals("POST")) {
            // The shutdown waits for running requests, so this thread must not wait for it.
            new Thread(() -> System.exit(0)).start();
        } else {
            chain.doFilter(request, response);
        }
    }
}
