package io.gossipdiscovery.spring.internal.loadbalancer;

import feign.Capability;
import feign.Client;
import feign.Response;
import java.io.IOException;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Adds {@link ClientRetry} to Feign clients, so that a GET, HEAD or OPTIONS request without a body
 * is retried as {@link Retry} allows.
 */
public final class RetryingFeignCapability implements Capability {
    private final ClientRetry clientRetry;

    public RetryingFeignCapability(ClientRetry clientRetry) {
        this.clientRetry = clientRetry;
    }

    @Override
    @Reflective // Feign calls this method by reflection.
    public Client enrich(Client client) {
        return (request, options) -> {
            ClientRetry.Attempt<Response, IOException> attempt = () -> client.execute(request, options);
            // Do not retry a request with a body, because Feign's default client turns a GET with a
            // body into a POST.
            boolean mayRepeat = ClientRetry.isSafe(request.httpMethod().name()) && request.body() == null;
            return clientRetry.send(mayRepeat, attempt, attempt);
        };
    }
}
