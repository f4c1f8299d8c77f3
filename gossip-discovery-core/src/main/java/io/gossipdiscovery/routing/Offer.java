package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The lists that a {@link Caller} offers to the application's own rules, such as a filter by API
 * version. The rules get the next list only if they leave no good instance of the previous one. So
 * a preference never pins calls to an ejected instance, and a requirement finds each instance that
 * could meet it.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum Offer {
    /**
     * The instances that a discovery client would list if it knew the ejections. This is also the
     * list for a load balancer that knows no priorities.
     */
    PREFERRED,
    /** The instances of all priorities, except the ejected ones. */
    CONNECTABLE,
    /** All candidates. */
    ALL
}
