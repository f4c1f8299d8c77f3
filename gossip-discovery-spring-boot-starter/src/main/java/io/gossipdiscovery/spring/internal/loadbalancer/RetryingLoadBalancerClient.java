package io.gossipdiscovery.spring.internal.loadbalancer;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.HttpRequestLoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;

/**
 * Adds {@link ClientRetry} to {@code RestTemplate} and {@code RestClient}. It does not apply if
 * Spring Cloud's own retry is used, which chooses its instances itself.
 */
public class RetryingLoadBalancerClient extends BlockingLoadBalancerClient {
    private final ClientRetry clientRetry;

    public RetryingLoadBalancerClient(
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers, ClientRetry clientRetry) {
        super(loadBalancers);
        this.clientRetry = clientRetry;
    }

    @Override
    public <T> ServiceInstance choose(String service, Request<T> request) {
        ServiceInstance chosen = super.choose(service, request);
        ClientRetry.checkChoice(chosen);
        return chosen;
    }

    @Override
    public <T> T execute(String service, LoadBalancerRequest<T> call) throws IOException {
        ClientRetry.Attempt<T, IOException> attempt = () -> super.execute(service, call);
        HttpRequest request = call instanceof HttpRequestLoadBalancerRequest<T> http ? http.getHttpRequest() : null;
        if (request == null
                || !ClientRetry.isSafe(request.getMethod().name())
                || request.getHeaders().getContentLength() > 0) {
            return clientRetry.send(false, attempt, attempt);
        }
        Runnable rewind = LaterInterceptors.mark(call);
        if (rewind == null) {
            return clientRetry.send(false, attempt, attempt);
        }
        // Save the headers and attributes for the retry, because later interceptors may change them
        // in place.
        HttpHeaders headers = new HttpHeaders();
        request.getHeaders().forEach(headers::addAll);
        Map<String, Object> attributes = new HashMap<>(request.getAttributes());
        return clientRetry.send(true, attempt, () -> {
            // Restore the headers only if they have changed, because they may be read-only.
            if (!request.getHeaders().equals(headers)) {
                request.getHeaders().clear();
                request.getHeaders().addAll(headers);
            }
            if (!request.getAttributes().equals(attributes)) {
                request.getAttributes().clear();
                request.getAttributes().putAll(attributes);
            }
            rewind.run();
            return attempt.run();
        });
    }
}
