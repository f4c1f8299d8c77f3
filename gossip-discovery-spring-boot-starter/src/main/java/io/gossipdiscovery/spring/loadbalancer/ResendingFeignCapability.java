package io.gossipdiscovery.spring.loadbalancer;

import feign.Capability;
import feign.Client;

import org.springframework.aot.hint.annotation.Reflective;

/** Retries Feign requests that could not connect, using the {@link Resender}. */
public final class ResendingFeignCapability implements Capability {
    private final Resender resender;

    public ResendingFeignCapability(Resender resender) {
        this.resender = resender;
    }

    @Override
    @Reflective // Feign calls this method by reflection.
    public Client enrich(Client client) {
        return (request, options) ->
                resender.send(
                        () -> client.execute(request, options),
                        () -> client.execute(request, options));
    }
}
