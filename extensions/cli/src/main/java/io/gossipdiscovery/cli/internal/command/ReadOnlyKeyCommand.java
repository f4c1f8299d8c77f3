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
    /** Refuses before there is a client, which would create a key in the user's home. */
    @Override
    public Integer call() throws ClusterClient.NoAnswerException, InterruptedException {
        require(gossip.hasKey());
        return super.call();
    }

    @Override
    Answer ask(ClusterClient cluster) {
        List<String> keys = new KeySource(cluster.config()).readOnlyTexts();
        require(!keys.isEmpty());
        return Answer.of(keys);
    }

    private void require(boolean hasKey) {
        if (!hasKey) {
            throw gossip.wrongUsage("Set the key of the cluster in " + Gossip.KEY_VARIABLE + " or --key-file.");
        }
    }
}
