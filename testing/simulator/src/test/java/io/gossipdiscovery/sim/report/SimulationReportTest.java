package io.gossipdiscovery.sim.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.network.Traffic;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Writes the simulation report. Each build runs a small part of it, to check that it works. */
@Tag("slow")
class SimulationReportTest {
    private static final String INTRODUCTION =
            """
            # Simulation report

            All protocols run in the same simulator, with the same faults and random seeds. Links have a delay of 0.1 to 0.5 ms. Times are
            virtual seconds: mean, and maximum in parentheses. The memberlist model follows the documentation of HashiCorp's memberlist and its
            LAN defaults.

            To write this page again, run `./dev report`.
            """;

    /** With {@code -Dsim.report=true}, runs them at full size and writes the document. */
    @Test
    void allExperimentsWork() throws IOException {
        boolean isFull = Boolean.getBoolean("sim.report");
        Path file = Path.of(isFull ? "../../docs/reference" : "target", "simulation-report.md");
        write(file, isFull);
        assertThat(Files.readString(file)).contains("| A process is killed |", "ln n");
    }

    private static void write(Path file, boolean isFull) throws IOException {
        Report report = new Report().text(INTRODUCTION);
        try (Runner runner = new Runner(isFull)) {
            speed(runner, report);
            scaling(runner, report);
            falsePositives(runner, report);
            traffic(runner, report);
        }
        report.write(file);
    }

    private static void speed(Runner runner, Report report) {
        int nodes = runner.isFull() ? 100 : 10;
        report.text("## Time until all " + nodes + " nodes know it");
        List<List<String>> rows = new ArrayList<>();
        for (SpeedExperiment experiment : SpeedExperiment.values()) {
            List<String> row = new ArrayList<>(List.of(experiment.title()));
            for (Contender contender : Contender.values()) {
                Sample seconds = runner.run(20, seed -> experiment.run(contender, nodes, seed));
                row.add(seconds.meanAndMax());
            }
            rows.add(row);
        }
        report.table(header("event"), rows);
    }

    /** Fits a logarithmic curve, because clusters of 10,000 nodes take too long to simulate. */
    private static void scaling(Runner runner, Report report) {
        List<Integer> sizes = runner.isFull() ? List.of(10, 32, 100, 320, 1000) : List.of(5, 10);
        report.text("## Larger clusters")
                .text("Mean for our protocol, and the curve that fits best.");
        List<String> header = new ArrayList<>(List.of("event"));
        sizes.forEach(size -> header.add(size + " nodes"));
        header.addAll(List.of("n nodes", "10,000 nodes"));
        List<List<String>> rows = new ArrayList<>();
        for (SpeedExperiment experiment :
                List.of(SpeedExperiment.KILL, SpeedExperiment.CRASH, SpeedExperiment.METADATA)) {
            List<String> row = new ArrayList<>(List.of(experiment.title()));
            List<Double> means = new ArrayList<>();
            for (int size : sizes) {
                int seeds = size < 1000 ? 20 : 4;
                means.add(
                        runner.run(seeds, seed -> experiment.run(Contender.OURS, size, seed))
                                .mean());
                row.add(Sample.text(means.get(means.size() - 1)));
            }
            LogarithmicFit fit = LogarithmicFit.of(sizes, means);
            row.add(fit.toString());
            row.add("about " + Sample.text(fit.at(10_000)));
            rows.add(row);
        }
        report.table(header, rows);
    }

    private static void falsePositives(Runner runner, Report report) {
        report.text("## Running nodes of 32 that are declared dead during packet loss");
        List<List<String>> rows = new ArrayList<>();
        for (int percent : new int[] {20, 30, 40}) {
            rows.add(
                    row(
                            percent + " %",
                            contender ->
                                    runner.run(7, seed -> deadNodes(contender, percent, seed))));
        }
        report.table(header("loss"), rows);
    }

    private static double deadNodes(Contender contender, int lossPercent, long seed) {
        SimCluster cluster = Runner.formed(contender.cluster(32, seed), seed);
        cluster.network().setQuality(LinkQuality.calm().withLoss(lossPercent / 100.0));
        cluster.runFor(Duration.ofSeconds(90));
        return cluster.detections().all().stream()
                .filter(detection -> detection.status() == MemberStatus.DEAD)
                .map(detection -> detection.member().address())
                .distinct()
                .count();
    }

    private static void traffic(Runner runner, Report report) {
        report.text("## Bytes that a node sends in a second")
                .text("Without the headers of IP, UDP and TCP. There is no news.");
        List<List<String>> rows = new ArrayList<>();
        for (int nodes : runner.isFull() ? new int[] {32, 100, 1000} : new int[] {10}) {
            rows.add(
                    row(
                            nodes + " nodes",
                            contender -> runner.run(1, seed -> idleBytes(contender, nodes, seed))));
        }
        report.table(header("cluster"), rows);
    }

    private static double idleBytes(Contender contender, int nodes, long seed) {
        SimCluster cluster = Runner.formed(contender.cluster(nodes, seed), seed);
        cluster.runFor(Duration.ofSeconds(60));
        Traffic before = Scenario.traffic(cluster);
        cluster.runFor(Duration.ofSeconds(90));
        return Scenario.traffic(cluster).since(before).bytes() / 90.0 / nodes;
    }

    private static List<String> header(String first) {
        List<String> header = new ArrayList<>(List.of(first));
        for (Contender contender : Contender.values()) {
            header.add(contender.title());
        }
        return header;
    }

    private static List<String> row(String title, Function<Contender, Sample> measure) {
        List<String> row = new ArrayList<>(List.of(title));
        for (Contender contender : Contender.values()) {
            row.add(String.format(Locale.ROOT, "%.0f", measure.apply(contender).mean()));
        }
        return row;
    }
}
