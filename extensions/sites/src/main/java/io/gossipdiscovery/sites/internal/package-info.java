/**
 * Links between sites. {@link io.gossipdiscovery.sites.internal.LinkNode} runs them, with the HTTP
 * server of the bridge. This is not API: links run in the agent.
 */
@NullMarked
package io.gossipdiscovery.sites.internal;

import org.jspecify.annotations.NullMarked;
