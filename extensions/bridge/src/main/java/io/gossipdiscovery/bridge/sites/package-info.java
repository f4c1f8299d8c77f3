/** Links this cluster to other sites. Start with {@link io.gossipdiscovery.bridge.sites.Links}. */
@NullMarked
package io.gossipdiscovery.bridge.sites;

import org.jspecify.annotations.NullMarked;
