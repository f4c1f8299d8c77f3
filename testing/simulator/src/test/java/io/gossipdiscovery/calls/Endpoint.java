package io.gossipdiscovery.calls;

import io.gossipdiscovery.internal.balancer.Target;

/**
 * An instance in a {@link Deployment}, with the facts that rules look at.
 *
 * @param number counts the endpoints from 0
 * @param isListed false if the other registry of a migration does not know the instance, which makes it a standby
 */
record Endpoint(Target target, int number, int zone, boolean isListed, int version, int weight) {}
