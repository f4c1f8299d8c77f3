package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.encryption.LaneMark;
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
            "No shared instance of the given services answers a request with that header.",
            "The header is a credential that is valid for as long as that key is.",
            "The answer is no if the lane lacks one of the services, but the header is still printed."
        })
final class LaneCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "LANE", description = "Name of the lane")
    private String lane = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "SERVICE",
            description = "The services under test")
    private List<String> services = List.of();

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException {
        if (!ServiceLane.isName(lane)) {
            throw gossip.wrongUsage("That is not the name of a lane. " + ServiceLane.NAME_RULE);
        }
        if (!services.stream().allMatch(LaneMarks::canName)) {
            throw gossip.wrongUsage(
                    "The name of a service consists of letters, digits, dots, hyphens and underscores. Separate several names by spaces.");
        }
        // A node's answer proves that the key and the name of the cluster are right.
        ClusterView view = cluster.view();
        KeyRing keys = new KeySource(cluster.config()).readForClient();
        LaneMark mark =
                new LaneMarks(keys, view.node().isLoopback())
                        .create(lane, services)
                        .orElseThrow(
                                () ->
                                        gossip.wrongUsage(
                                                "Only the key of the cluster can sign the header, and a read-only key cannot. Set it in "
                                                        + Gossip.KEY_VARIABLE
                                                        + " or --key-file."));
        Catalog catalog = view.catalog();
        List<String> missing =
                services.stream().filter(it -> catalog.inLane(it, lane).isEmpty()).toList();
        if (!missing.isEmpty()) {
            Map<String, List<CatalogEntry>> inLane = catalog.lanes().get(lane);
            gossip.printError(
                    "The lane "
                            + lane
                            + " has no instance of "
                            + Answer.names(missing)
                            + ", so marked requests that need one fail."
                            + (inLane == null
                                    ? Sentences.suggestion(lane, catalog.lanes().keySet())
                                    : " It has " + Answer.names(inLane.keySet()) + "."));
        }
        return new Answer(
                missing.isEmpty(),
                Map.of(LaneMark.HEADER, mark.header()),
                List.of(LaneMark.HEADER + ": " + mark.header()));
    }
}
