package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.routing.Candidate;

import org.springframework.cloud.client.ServiceInstance;

import java.util.List;

/**
 * The instances of a service that may get calls, each with its priority. Immutable.
 *
 * @param all the instances of all priorities
 * @param needed how many healthy instances the service needs, at least 1. With fewer, part of the
 *     calls go to standby instances, such as those of another site
 * @since 0.1.0
 */
@UnstableApi
public record Candidates(List<Candidate<ServiceInstance>> all, int needed) {
    /**
     * Creates the record with an immutable copy of the list.
     *
     * @throws IllegalArgumentException if {@code needed} is less than 1
     */
    public Candidates {
        all = List.copyOf(all);
        if (needed < 1) {
            throw new IllegalArgumentException("needed must be at least 1, but is " + needed);
        }
    }
}
