package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.calls.diagnosis.CanaryCheck;
import io.gossipdiscovery.internal.calls.diagnosis.CanaryCheck.Verdict;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.internal.node.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.SharedResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "canary",
        description = {
            "Experimental: compares a new version with the running ones.",
            "It passes (exit code 0) after about two minutes with enough requests, if it does no worse.",
            "It is rejected (1) as soon as its requests, its own calls or its callers show clear harm.",
            "Otherwise, for example without traffic, it is undecided (3) at the timeout."
        })
final class CanaryCommand extends ClusterCommand {
    /** Progress is printed for every fifth look, which is about every ten seconds. */
    private static final int LOOKS_PER_LINE = 5;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Parameters(paramLabel = "SERVICE", description = "Name of the service")
    private String service = "";

    @Option(names = "--version", paramLabel = "V", required = true, description = "The new spring.application.version")
    private String version = "";

    @Option(
            names = "--requests",
            paramLabel = "N",
            defaultValue = "100",
            description = "Successful requests that it must serve. More find smaller regressions. Default: 100")
    private int requests;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "The result is undecided after this time. Default: 300")
    private int timeout;

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException {
        // An unset variable of a pipeline would otherwise select the instances without a version.
        if (version.isBlank()) {
            throw gossip.wrongUsage("--version is empty. Pass the spring.application.version of the new instances.");
        }
        if (requests < 1) {
            throw gossip.wrongUsage("--requests must be at least 1.");
        }
        var request = new ReadOnlyRequest.Canary(new CanaryCheck(service, version, requests));
        long start = System.nanoTime();
        for (int look = 0; ; look++) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            String progress;
            try {
                CanaryCheck.Result result = cluster.survey(cluster.view(Optional.of(service)), request);
                if (result.verdict() != Verdict.UNDECIDED || seconds >= timeout) {
                    return answer(result);
                }
                progress = "%d requests, %d errors. %s"
                        .formatted(result.canary().calls(), result.canary().errors(), result.message());
            } catch (ClusterClient.NoAnswerException e) {
                if (seconds >= timeout) {
                    throw e;
                }
                progress = String.valueOf(e.getMessage());
            }
            if (look % LOOKS_PER_LINE == 0) {
                spec.commandLine()
                        .getErr()
                        .printf("%3d s: %s%n", seconds, TextSanitizer.escape(progress))
                        .flush();
            }
            Thread.sleep(SharedResult.REFRESH.toMillis());
        }
    }

    private Answer answer(CanaryCheck.Result result) {
        Table table = ServicesCommand.metricsTable();
        ServicesCommand.addRow(table, service + " " + version, result.canary());
        ServicesCommand.addRow(table, "other versions", result.others());
        List<String> text = new ArrayList<>(table.text());
        Verdict verdict = result.verdict();
        String label = switch (verdict) {
            case PASSED -> "Passed: ";
            case REJECTED -> "Rejected: ";
            case UNDECIDED -> "Undecided: ";
        };
        text.add(label + result.message());
        return new Answer(verdict != Verdict.REJECTED, verdict != Verdict.UNDECIDED, result, text);
    }
}
