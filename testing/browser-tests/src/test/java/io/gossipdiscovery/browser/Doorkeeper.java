package io.gossipdiscovery.browser;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Answers in place of the application, as a security filter or a stuck proxy does. */
class Doorkeeper implements Filter {
    private volatile Answer answer = Answer.PASS;
    private volatile CompletableFuture<Void> changed = new CompletableFuture<>();

    enum Answer {
        PASS,
        BAD_GATEWAY,
        UNAUTHORIZED,
        FORBIDDEN,
        LOGIN_FORM,
        /** A redirect to another origin on this machine. */
        IDENTITY_PROVIDER,
        NO_HEADERS,
        NO_BODY
    }

    /** Changes the answer, and ends the requests that hang. */
    void answer(Answer next) {
        CompletableFuture<Void> before = changed;
        changed = new CompletableFuture<>();
        answer = next;
        before.complete(null);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        CompletableFuture<Void> end = changed;
        switch (answer) {
            case PASS -> chain.doFilter(request, response);
            case BAD_GATEWAY -> response.setStatus(502);
            case UNAUTHORIZED -> response.setStatus(401);
            case FORBIDDEN -> response.setStatus(403);
            case LOGIN_FORM -> {
                response.setContentType("text/html");
                response.getWriter().write("<form>Sign in</form>");
            }
            case IDENTITY_PROVIDER -> response.sendRedirect("http://localhost:" + request.getLocalPort() + "/login");
            case NO_HEADERS -> end.join();
            case NO_BODY -> {
                response.setContentType("application/json");
                response.flushBuffer();
                end.join();
            }
        }
    }
}
