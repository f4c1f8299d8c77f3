package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The increasingly wide lists of instances that a {@link Caller} offers to the application's own
 * routing rules, such as a filter by API version. The rules get the next list only if they select
 * no usable instance from the previous one. A rule that merely prefers some instances therefore
 * never picks an ejected one, while a strict rule still sees every instance that could satisfy it.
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
