package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Creates the settings of a bridge from the options that a user gives to the agent. */
@NullMarked
public final class BridgeConfigs {

    private BridgeConfigs() {}

    public static BridgeConfig of(String... options) {
        return CommandLine.populateCommand(new BridgeOptions(), options).config();
    }
}
