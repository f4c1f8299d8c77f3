package io.gossipdiscovery.bench.app.outlier;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Answers calls with its port. Each contestant has its own {@link Workers} for each fault. */
@RestController
@ConditionalOnProperty(name = "bench.role", havingValue = "provider")
class Provider {
    private final Map<String, Workers> pools = new ConcurrentHashMap<>();
    private final ServiceRegistry<GossipRegistration> registry;

    Provider(ServiceRegistry<GossipRegistration> registry) {
        this.registry = registry;
    }

    /** Offers a service. With another host, callers see a new instance in place of the old one. */
    @PutMapping("/services/{service}")
    void offer(@PathVariable String service, @RequestParam String host, HttpServletRequest request) {
        int port = request.getLocalPort();
        registry.register(new GossipRegistration(Instance.of(service, service + "-" + port, host, port)));
    }

    @PutMapping("/pools/{pool}")
    void create(
            @PathVariable String pool,
            @RequestParam int workers,
            @RequestParam(defaultValue = "6") long maxWaitSeconds) {
        pools.put(pool, new Workers(workers, maxWaitSeconds));
    }

    @PutMapping("/pools/{pool}/state")
    void set(@PathVariable String pool, @RequestParam Workers.State to) {
        workers(pool).set(to);
    }

    @DeleteMapping("/pools/{pool}")
    void delete(@PathVariable String pool) {
        workers(pool).close();
        pools.remove(pool);
    }

    /** A servlet needs less CPU than a controller, and all JVMs share one machine. */
    @Bean
    ServletRegistrationBean<HttpServlet> calls() {
        HttpServlet servlet = new HttpServlet() {
            @Override
            protected void doGet(HttpServletRequest request, HttpServletResponse response)
                    throws IOException, ServletException {
                response.setStatus(
                        switch (request.getServletPath()) {
                            case "/work" -> work(request);
                            case "/missing" -> 404;
                            default -> 500;
                        });
                response.getOutputStream().print(request.getLocalPort());
            }
        };
        return new ServletRegistrationBean<>(servlet, "/work", "/missing", "/broken");
    }

    private int work(HttpServletRequest request) throws ServletException {
        try {
            return workers(request.getParameter("pool"))
                    .call(
                            Long.parseLong(request.getParameter("millis")),
                            Double.parseDouble(request.getParameter("luck")));
        } catch (InterruptedException | ExecutionException e) {
            throw new ServletException(e);
        }
    }

    /** Like most health checks, it passes whenever the instance answers at all. */
    @GetMapping("/pools/{pool}/health")
    void health(@PathVariable String pool) throws InterruptedException {
        workers(pool).awaitRunning();
    }

    private Workers workers(String pool) {
        Workers workers = pools.get(pool);
        if (workers == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, pool);
        }
        return workers;
    }
}
