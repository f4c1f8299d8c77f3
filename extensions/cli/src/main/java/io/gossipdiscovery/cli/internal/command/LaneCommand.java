package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.report.Sentences;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.internal.transport.encryption.LaneHeaders;
import io.gossipdiscovery.model.ServiceLane;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lane",
        description = {
            "Prints the header that sends a request to a lane. That needs the key of the cluster.",
            "No shared instance of the given services answers a request with that header.",
            "The header is a credential that is valid for as long as that key is.",
            "The answer is no if the lane lacks one of the services, but the header is still printed."
        })
final class LaneCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "LANE", description = "Name of the lane")
    private String lane = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "SERVICE", description = "The services under test")
    private List<String> services = List.of();

    @Option(
            names = "--called-since",
            paramLabel = "TIME",
            description =
                    "Print no header, but check that each service was called in the lane without errors since a time such as 2026-05-04T09:30:00Z")
    private @Nullable Instant since;

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException {
        if (!ServiceLane.isName(lane)) {
            throw gossip.wrongUsage("That is not the name of a lane. " + ServiceLane.NAME_RULE);
        }
        if (!services.stream().allMatch(LaneHeaders::canName)) {
            throw gossip.wrongUsage(
                    "The name of a service consists of letters, digits, dots, hyphens and underscores. Separate several names by spaces.");
        }
        if (since != null) {
            Instant now = Instant.now();
            if (since.isAfter(now) || since.isBefore(now.minus(LaneCheck.MAX_AGE))) {
                throw gossip.wrongUsage("--called-since must be within the last 14 minutes.");
            }
            return new LaneCheck(lane, services, since).run(cluster, cluster.view());
        }
        // A node's answer proves that the key and the name of the cluster are right.
        ClusterView view = cluster.view();
        KeyRing keys = new KeySource(cluster.config()).readForClient();
        LaneHeader laneHeader = new LaneHeaders(keys, view.node().isLoopback())
                .create(lane, services)
                .orElseThrow(() -> gossip.wrongUsage(
                        "Only the key of the cluster can sign the header, and a read-only key cannot. Set it in "
                                + Gossip.KEY_VARIABLE
                                + " or --key-file."));
        Catalog catalog = view.catalog();
        List<String> missing = services.stream()
                .filter(it -> catalog.inLane(it, lane).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            Map<String, List<CatalogEntry>> inLane = catalog.lanes().get(lane);
            gossip.printError("The lane "
                    + lane
                    + " has no instance of "
                    + Answer.names(missing)
                    + ", so lane requests that need one fail."
                    + (inLane == null
                            ? Sentences.suggestion(lane, catalog.lanes().keySet())
                            : " It has " + Answer.names(inLane.keySet()) + "."));
        }
        return new Answer(
                missing.isEmpty(),
                Map.of(LaneHeader.NAME, laneHeader.header()),
                List.of(LaneHeader.NAME + ": " + laneHeader.header()));
    }
}
