package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "read-only-key",
        description = {
            "Prints a key that can read the cluster, but can neither join nor change it.",
            "It is derived from the key of the cluster. No node is asked."
        })
final class ReadOnlyKeyCommand extends ClusterCommand {
    @Override
    Answer ask(ClusterClient cluster) {
        List<String> keys = new KeySource(cluster.config()).readOnlyTexts();
        if (keys.isEmpty() || !cluster.config().security().hasKey()) {
            throw gossip.wrongUsage("Set the key of the cluster in " + Gossip.KEY_VARIABLE + " or --key-file.");
        }
        return Answer.of(keys);
    }
}
