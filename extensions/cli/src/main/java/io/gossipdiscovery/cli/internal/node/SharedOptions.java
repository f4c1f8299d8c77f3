package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.internal.shared.config.NodeConfig;

import java.util.List;
import java.util.Map;

/** The options that all commands have. Only this library implements this interface. */
public interface SharedOptions {
    /**
     * Returns the preset with the name of the cluster and its keys.
     *
     * @throws IllegalArgumentException if one of them is invalid
     */
    NodeConfig applyTo(NodeConfig preset);

    /** Returns the seeds as the user wrote them. */
    List<String> seeds();

    /** Returns the environment variables. */
    Map<String, String> environment();
}
