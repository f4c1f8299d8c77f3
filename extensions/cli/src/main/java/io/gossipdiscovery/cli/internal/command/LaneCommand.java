package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.encryption.LaneMarks;
import io.gossipdiscovery.model.ServiceLane;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.Map;

@Command(
        name = "lane",
        description = {
            "Prints the header that marks a request for a lane. It needs the key of the cluster.",
            "The header is a credential that is valid for as long as that key is.",
            "The answer is no if the lane has no instance, but the header is still printed."
        })
final class LaneCommand extends ClusterCommand {

    @Parameters(paramLabel = "LANE", description = "Name of the lane")
    private String lane = "";

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException {
        if (!ServiceLane.isName(lane)) {
            throw gossip.wrongUsage("That is not the name of a lane. " + ServiceLane.NAME_RULE);
        }
        // Applications silently ignore a mark under a wrong key or cluster name. A node's answer
        // proves both.
        ClusterView view = cluster.view();
        KeyRing keys = new KeySource(cluster.config()).readForClient();
        String mark =
                new LaneMarks(keys, view.node().isLoopback())
                        .create(lane)
                        .orElseThrow(
                                () ->
                                        gossip.wrongUsage(
                                                "Only the key of the cluster can sign the header, and a read-only key cannot. Set it in "
                                                        + Gossip.KEY_VARIABLE
                                                        + " or --key-file."));
        boolean exists = view.catalog().lanes().containsKey(lane);
        if (!exists) {
            gossip.printError(
                    "The lane "
                            + lane
                            + " has no instance, so marked requests go to the shared ones."
                            + Sentences.suggestion(lane, view.catalog().lanes().keySet()));
        }
        return new Answer(
                exists, Map.of(LaneMarks.HEADER, mark), List.of(LaneMarks.HEADER + ": " + mark));
    }
}
