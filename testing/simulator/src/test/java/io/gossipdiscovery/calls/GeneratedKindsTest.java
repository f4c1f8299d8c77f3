package io.gossipdiscovery.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.assertj.core.data.Offset.offset;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the balancers of the starter and of the calls module with round robin and with release
 * 0.3.0, for each {@link Kind}.
 *
 * <p>{@code -Dsim.kinds.first=1001} and {@code -Dsim.kinds.count=20} select other seeds. Tune a
 * balancer on those, so that the default seeds remain an independent check. The figures of a release
 * hold only for their own seeds: {@code -Dsim.kinds.write=FILE} records a run, and {@code
 * -Dsim.kinds.released=FILE} compares with such a file.
 */
@Tag("simulate")
class GeneratedKindsTest {
    private static final Policy.Factory STARTER = Policy.Starter::new;
    private static final Policy.Factory MODULE = Policy.Production::new;

    private static final long FIRST_SEED = Long.getLong("sim.kinds.first", 5001);
    private static final int COUNT = Integer.getInteger("sim.kinds.count", 60);
    private static final String SEEDS = FIRST_SEED + "-" + (FIRST_SEED + COUNT - 1);

    /** The points by which the mean of a kind may exceed that of a control. */
    private static final double TOLERATED_EXCESS = 2;

    /** The points by which the mean of all kinds may exceed that of the release. */
    private static final double TOLERATED_MEAN_EXCESS = 0.5;

    /** A case is bad if it exceeds round robin by more than this many points. */
    private static final double BAD_EXCESS = 5;

    /** Almost all bad cases are those of a deadlock beside siblings that are already at their limit. */
    private static final double TOLERATED_BAD_PERCENT = 1.5;

    private static final double TOLERATED_BAD_PERCENT_OF_OTHER_KINDS = 0.3;

    /** The mean percentages of failed calls for one kind. */
    private record Means(double roundRobin, double starter, double module) {
        static final Means UNKNOWN = new Means(Double.NaN, Double.NaN, Double.NaN);
    }

    private record Row(Kind kind, Results<Scenario> starter, Results<Scenario> module) {
        Means means() {
            return new Means(
                    starter.average(it -> it.control().failedPercent()),
                    starter.average(it -> it.ours().failedPercent()),
                    module.average(it -> it.ours().failedPercent()));
        }
    }

    @Test
    void noKindIsWorseThanWithRoundRobinOrTheRelease() throws IOException {
        Map<Kind, Means> released = readReleased();
        List<Row> rows = new ArrayList<>();
        List<String> badOfStarter = new ArrayList<>();
        List<String> badOfModule = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            Row row = simulate(kind);
            rows.add(row);
            badOfStarter.addAll(badCases(kind, row.starter));
            badOfModule.addAll(badCases(kind, row.module));
        }

        badOfStarter.forEach(it -> System.out.println("starter " + it));
        badOfModule.forEach(it -> System.out.println("module  " + it));
        print(rows, released);
        write(rows);

        assertSoftly(softly -> {
            for (Row row : rows) {
                assertNotWorse(softly, row.kind, row.means(), released);
            }
            List<Means> now = rows.stream().map(Row::means).toList();
            for (ToDoubleFunction<Means> figure : List.<ToDoubleFunction<Means>>of(Means::starter, Means::module)) {
                released.values().stream()
                        .mapToDouble(figure)
                        .average()
                        .ifPresent(before -> softly.assertThat(
                                        now.stream().mapToDouble(figure).sum() / now.size())
                                .as("the mean of all kinds")
                                .isLessThanOrEqualTo(before + TOLERATED_MEAN_EXCESS));
            }
            int tolerated = (int) (rows.size() * COUNT * TOLERATED_BAD_PERCENT / 100);
            softly.assertThat(badOfStarter.size())
                    .as("bad cases of the starter")
                    .isLessThanOrEqualTo(tolerated);
            for (List<String> bad : List.of(badOfStarter, badOfModule)) {
                softly.assertThat(bad)
                        .filteredOn(it -> !it.startsWith(Kind.DEADLOCK_WITH_OVERLOAD.name()))
                        .hasSizeLessThanOrEqualTo(
                                (int) (rows.size() * COUNT * TOLERATED_BAD_PERCENT_OF_OTHER_KINDS / 100));
            }
            softly.assertThat(badOfModule.size()).as("bad cases of the module").isLessThanOrEqualTo(tolerated);
        });
    }

    private static void assertNotWorse(SoftAssertions softly, Kind kind, Means now, Map<Kind, Means> released) {
        assertNotWorse(softly, kind + ": the starter against round robin", now.starter, now.roundRobin);
        assertNotWorse(softly, kind + ": the module against round robin", now.module, now.roundRobin);
        if (!released.isEmpty()) {
            Means before = released.getOrDefault(kind, Means.UNKNOWN);
            softly.assertThat(now.roundRobin)
                    .as("%s: round robin, which differs if the figures were recorded for other scenarios", kind)
                    .isCloseTo(before.roundRobin, offset(0.05));
            assertNotWorse(softly, kind + ": the starter against its release", now.starter, before.starter);
            assertNotWorse(softly, kind + ": the module against its release", now.module, before.module);
        }
    }

    private static void assertNotWorse(SoftAssertions softly, String name, double ours, double control) {
        softly.assertThat(ours).as(name).isLessThanOrEqualTo(control + TOLERATED_EXCESS);
    }

    private static Row simulate(Kind kind) {
        Results<Scenario> starter = Results.of(
                LongStream.range(FIRST_SEED, FIRST_SEED + COUNT),
                kind::generate,
                it -> new Comparison(run(it, STARTER), run(it, Policy.RoundRobin::new)));
        Map<Scenario, Comparison> module = new LinkedHashMap<>(starter.byScenario());
        module.replaceAll((scenario, it) -> new Comparison(run(scenario, MODULE), it.control()));
        return new Row(kind, starter, new Results<>(module));
    }

    private static Tally run(Scenario scenario, Policy.Factory factory) {
        Tally tally = new Tally();
        new ScenarioRun(scenario, 1, factory, tally).run();
        return tally;
    }

    private static List<String> badCases(Kind kind, Results<Scenario> results) {
        return results.byScenario().entrySet().stream()
                .filter(it -> it.getValue().excess() > BAD_EXCESS)
                .map(it -> "%s %s: %s".formatted(kind, describe(it.getKey()), it.getValue()))
                .toList();
    }

    private static String describe(Scenario it) {
        Scenario.Service service = it.service();
        Scenario.Traffic traffic = it.traffic();
        int added = it.incident().fault() instanceof Fault.ScaleUp scaleUp ? scaleUp.added() : 0;
        int workers = (service.instances() + added) * service.workers();
        double load = traffic.rate() * it.incident().spike() * traffic.work().mean() / workers;
        return "%d (%d x %d workers%s, %d callers, load %.0f %%, calls %.3f s, timeout %.2f s)"
                .formatted(
                        it.seed(),
                        service.instances(),
                        service.workers(),
                        service.queueLimit() == Scenario.Service.UNLIMITED ? "" : ", queue " + service.queueLimit(),
                        traffic.callers(),
                        100 * load,
                        traffic.work().mean(),
                        traffic.timeout());
    }

    private static void print(List<Row> rows, Map<Kind, Means> released) {
        System.out.printf(
                "Failed calls in %%, and cases over %.0f points worse than round robin, for seeds %s%n",
                BAD_EXCESS, SEEDS);
        System.out.printf(
                "%-34s %11s %9s %8s %4s %9s %8s %4s%n",
                "kind", "round robin", "starter", "released", "bad", "module", "released", "bad");
        for (Row row : rows) {
            Means now = row.means();
            Means before = released.getOrDefault(row.kind, Means.UNKNOWN);
            System.out.printf(
                    "%-34s %11.2f %9.2f %8.2f %4d %9.2f %8.2f %4d%n",
                    row.kind,
                    now.roundRobin,
                    now.starter,
                    before.starter,
                    badCases(row.kind, row.starter).size(),
                    now.module,
                    before.module,
                    badCases(row.kind, row.module).size());
        }
        if (released.isEmpty()) {
            System.out.println("No figures are recorded for these seeds, so round robin is the only control.");
        }
    }

    /** Returns the recorded figures, or none if they were made with other seeds. */
    private static Map<Kind, Means> readReleased() throws IOException {
        String file = System.getProperty("sim.kinds.released");
        Map<Kind, Means> all = new EnumMap<>(Kind.class);
        try (InputStream in = file == null
                ? Objects.requireNonNull(GeneratedKindsTest.class.getResourceAsStream("released-kinds.csv"))
                : Files.newInputStream(Path.of(file))) {
            new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split(","))
                    .filter(it -> it[0].equals(SEEDS))
                    .forEach(it -> all.put(
                            Kind.valueOf(it[1]),
                            new Means(
                                    Double.parseDouble(it[2]), Double.parseDouble(it[3]), Double.parseDouble(it[4]))));
        }
        return all;
    }

    private static void write(List<Row> rows) throws IOException {
        String file = System.getProperty("sim.kinds.write");
        if (file != null) {
            List<String> lines = new ArrayList<>(List.of("seeds,kind,round robin,starter,module"));
            for (Row row : rows) {
                Means it = row.means();
                lines.add(String.format(
                        Locale.ROOT, "%s,%s,%.2f,%.2f,%.2f", SEEDS, row.kind, it.roundRobin, it.starter, it.module));
            }
            Files.write(Path.of(file), lines);
        }
    }
}
