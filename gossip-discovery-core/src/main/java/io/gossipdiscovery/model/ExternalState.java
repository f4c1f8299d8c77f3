package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The state of an {@link ExternalInstance}, which is an instance that a node registers on behalf of
 * another process. The state tells where that process runs, or why it may have failed. If several
 * nodes register the same instance, the healthiest state applies.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum ExternalState {
    /**
     * The process runs on the same machine as the node that registers it, as with a sidecar. The
     * instance therefore counts as suspect whenever that node is suspect or gone.
     */
    BESIDE,
    /**
     * The process may run on a different machine than the node that registers it, so a failure of
     * that node does not imply that the instance has failed.
     */
    ELSEWHERE,

    /**
     * The node that registers the instance cannot connect to the instance's port. The instance is
     * only called as a last resort.
     */
    UNREACHABLE
}
