package io.gossipdiscovery.bench.app;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Blocks the thread of each call while a file exists. Health checks pass as long as the web server has a free thread. */
@Component
@ConditionalOnProperty("bench.deadlock-file")
class Deadlock implements Filter {
    private final Path file;

    Deadlock(@Value("${bench.deadlock-file}") String file) {
        this.file = Path.of(file);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest http && http.getRequestURI().equals("/port")) {
            awaitRepair();
        }
        chain.doFilter(request, response);
    }

    /** One thread watches the file, and the others wait for its lock. */
    private synchronized void awaitRepair() {
        while (Files.exists(file)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
