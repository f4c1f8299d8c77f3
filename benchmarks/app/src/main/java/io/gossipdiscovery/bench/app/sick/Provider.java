package io.gossipdiscovery.bench.app.sick;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.registration.GossipRegistration;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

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
        registry.register(
                new GossipRegistration(Instance.of(service, service + "-" + port, host, port)));
    }

    @PutMapping("/pools/{pool}")
    void create(@PathVariable String pool, @RequestParam int workers) {
        pools.put(pool, new Workers(workers));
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

    @GetMapping("/pools/{pool}/work")
    ResponseEntity<String> work(
            @PathVariable String pool,
            @RequestParam long millis,
            @RequestParam double luck,
            HttpServletRequest request)
            throws InterruptedException, ExecutionException {
        return answer(workers(pool).call(millis, luck), request);
    }

    @GetMapping("/broken")
    ResponseEntity<String> broken(HttpServletRequest request) {
        return answer(false, request);
    }

    /** Like most health checks, it passes whenever the instance answers at all. */
    @GetMapping("/pools/{pool}/health")
    void health(@PathVariable String pool) throws InterruptedException {
        workers(pool).awaitRunning();
    }

    private static ResponseEntity<String> answer(boolean isOk, HttpServletRequest request) {
        return ResponseEntity.status(isOk ? HttpStatus.OK : HttpStatus.INTERNAL_SERVER_ERROR)
                .body(Integer.toString(request.getLocalPort()));
    }

    private Workers workers(String pool) {
        Workers workers = pools.get(pool);
        if (workers == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, pool);
        }
        return workers;
    }
}
