package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.spring.spi.CallSecurity;
import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Finds out which instance a load-balanced call has gone to. An extension may have wrapped the
 * instance, or may have taken it from another registry. Thread-safe.
 *
 * @param security null unless an extension secures the calls
 * @param merger null unless an extension merges the list of another registry
 */
public record CallTargets(@Nullable CallSecurity security, @Nullable RegistryMerger merger) {

    /** Returns the instance as a discovery client has listed it. */
    public ServiceInstance unwrap(ServiceInstance chosen) {
        return security == null ? chosen : security.unwrap(chosen);
    }

    /**
     * Returns the target under which a call is recorded. If both registries know the instance, that
     * is the address which gossip has for it.
     */
    public Target targetOf(ServiceInstance chosen) {
        ServiceInstance listed = unwrap(chosen);
        Instance inGossip = merger == null ? null : merger.findInGossip(listed).orElse(null);
        return inGossip != null
                ? Target.of(inGossip)
                : new Target(
                        ServiceInstances.plainService(listed), listed.getHost(), listed.getPort());
    }
}
