package io.gossipdiscovery.bench.sites;

import io.gossipdiscovery.bench.report.Benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The benchmarks of several sites. {@code ./dev bench-sites} runs those that begin with "sites".
 */
public final class SiteBenchmarks {
    private SiteBenchmarks() {}

    public static Map<String, List<Benchmark>> byName() {
        Map<String, List<Benchmark>> all = new LinkedHashMap<>();
        all.put("sites-kill", List.of(LinkFaults::kills));
        all.put("sites-cut", List.of(LinkFaults::cuts));
        all.put("sites-calls", List.of(new FailoverCalls()));
        all.put("sites-consul", List.of(new ConsulWan()));
        all.put("sites-links", List.of(links(20)));
        all.put("links-40", List.of(links(40)));
        all.put("cell-250", List.of(cell(250)));
        all.put("cell-2500", List.of(cell(2_500)));
        return all;
    }

    private static Benchmark links(int nodes) {
        return new OwnJvm(nodes + " link nodes", ManyLinks.class, 2_000, nodes);
    }

    private static Benchmark cell(int nodes) {
        return new OwnJvm("cell of " + nodes, SimulatedCell.class, 1_000 + 5 * nodes, nodes);
    }
}
