package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The rule that decides, for all clients and gateways, which failures allow a retry, and where that
 * retry may go. The caller checks that the request itself can be repeated.
 *
 * @param failed the address of the first attempt
 * @param wasConnected whether the first attempt may have reached the instance
 * @param destinations the addresses that may get the retry
 * @param routing how the load balancer chooses the instance for the retry
 */
record Retry(Target failed, boolean wasConnected, Predicate<Target> destinations, RetryRouting routing) {
    /**
     * Returns the retry that a failure allows, or null if it allows none.
     *
     * @param before the catalog's instances of the service when the call began
     * @param now those instances at the time of the failure
     */
    static @Nullable Retry after(
            Throwable exception,
            ServiceInstance called,
            boolean isGateway,
            List<CatalogEntry> before,
            List<CatalogEntry> now,
            RetryRouting routing) {
        Target failed = ServiceBalancer.targetOf(called);
        var failure = ClientExceptions.failureOf(exception, called, isGateway).orElse(null);
        if (Thread.currentThread().isInterrupted()) {
            return null;
        }
        if (failure == ConnectionFailure.BROKEN
                || ClientExceptions.isClosedWhileSending(exception, called, isGateway)) {
            // A gateway may call the same instance again, because its idle connections often break
            // while the instance is healthy.
            return ClientExceptions.isFromHandlingTheResponse(exception)
                    ? null
                    : new Retry(failed, true, next -> isGateway || !next.equals(failed), routing);
        }
        if (failure != null) {
            return new Retry(failed, false, next -> true, routing);
        }
        // Gossip says nothing about an address that it has never listed, such as the fallback.
        boolean isSuspectOrRemoved = statesAt(failed, before).findAny().isPresent()
                && statesAt(failed, now).allMatch(InstanceState::mayHaveStopped);
        return isSuspectOrRemoved && ClientExceptions.isReadTimeout(exception, called, isGateway)
                ? new Retry(failed, true, next -> statesAt(next, now).anyMatch(InstanceState.UP::equals), routing)
                : null;
    }

    /** Returns whether the retry goes ahead with the load balancer's choice, which may be none. */
    boolean accepts(@Nullable ServiceInstance next) {
        return next == null
                ? !wasConnected && routing instanceof RetryRouting.ChooseAgain
                : destinations.test(ServiceBalancer.targetOf(next));
    }

    private static Stream<InstanceState> statesAt(Target address, List<CatalogEntry> entries) {
        return entries.stream()
                .filter(it -> Target.of(it.instance()).equals(address))
                .map(CatalogEntry::state);
    }
}
