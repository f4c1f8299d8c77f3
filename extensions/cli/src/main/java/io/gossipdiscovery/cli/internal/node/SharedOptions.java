package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.internal.config.NodeConfig;
import java.util.List;

/** The options that all commands have. Only this library implements this interface. */
public interface SharedOptions {
    /**
     * Returns a copy of the preset with the cluster name and the encryption keys applied.
     *
     * @throws IllegalArgumentException if the name or a key is invalid
     */
    NodeConfig applyTo(NodeConfig preset);

    /** Returns the seeds as the user wrote them. */
    List<String> seeds();
}
