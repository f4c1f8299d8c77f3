package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.BarChart;
import io.gossipdiscovery.bench.outlier.Trial.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.xml.parsers.ParserConfigurationException;
import org.jfree.data.category.DefaultCategoryDataset;

/** Draws the failed calls as SVG, once for light pages and once for dark ones. */
final class Chart {
    private static final int WIDTH = 440;

    private final List<Result> results;

    /** Shows the faults that have a goal for the failed calls. */
    Chart(List<Result> all) {
        results = all.stream()
                .filter(it -> !it.fault().goal.isP99())
                .filter(it -> !Double.isNaN(it.fault().goal.limit(it.traffic())))
                .toList();
    }

    /** Writes {@code outlier-light.svg} and {@code outlier-dark.svg}. */
    void write(Path directory) throws IOException, ParserConfigurationException {
        if (!results.isEmpty()) {
            new BarChart(
                            "Three instances: failed calls",
                            WIDTH,
                            Arrays.stream(Traffic.values()).map(this::panel).toList())
                    .write(directory, "outlier");
        }
    }

    private BarChart.Panel panel(Traffic traffic) {
        DefaultCategoryDataset data = new DefaultCategoryDataset();
        for (Result result : results) {
            for (Contestant contestant : Contestant.values()) {
                if (result.traffic() == traffic) {
                    data.addValue(
                            result.duringFault(contestant).failedPercent(), contestant.title, result.fault().title);
                }
            }
        }
        return new BarChart.Panel(traffic.title(), data);
    }
}
