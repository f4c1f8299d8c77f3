package io.gossipdiscovery.spring.internal.loadbalancer;

import feign.Capability;
import feign.Client;
import feign.Response;

import org.springframework.aot.hint.annotation.Reflective;

import java.io.IOException;

/**
 * Adds {@link ConnectRetry} to Feign clients, so that a GET, HEAD or OPTIONS request without a body
 * is retried if the client cannot connect.
 */
public final class RetryingFeignCapability implements Capability {
    private final ConnectRetry connectRetry;

    public RetryingFeignCapability(ConnectRetry connectRetry) {
        this.connectRetry = connectRetry;
    }

    @Override
    @Reflective // Feign calls this method by reflection.
    public Client enrich(Client client) {
        return (request, options) -> {
            ConnectRetry.Attempt<Response, IOException> attempt =
                    () -> client.execute(request, options);
            // Do not retry a request with a body, because Feign's default client turns a GET with a
            // body into a POST.
            boolean mayRepeat =
                    ConnectRetry.isSafe(request.httpMethod().name()) && request.body() == null;
            return connectRetry.send(mayRepeat, attempt, attempt);
        };
    }
}
