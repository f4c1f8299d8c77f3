package io.gossipdiscovery.internal.node;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Prints what one node costs among 100, 1,000 and 10,000 scripted members. */
class ScaleBenchmark {
    private static final int WARM_UP_REPEATS = 20_000;
    private static final int REPEATS = 10_000;

    @Test
    void measure() {
        MeasuredNode node = MeasuredNode.among(1_000, 1);
        node.change(WARM_UP_REPEATS);
        node.idleSecond(WARM_UP_REPEATS);
        System.out.println("| members | idle second, CPU µs | change, CPU µs | heap, MB | join, kB |");
        IntStream.of(100, 1_000, 10_000).forEach(ScaleBenchmark::measure);
    }

    private static void measure(int members) {
        long emptyHeap = usedHeap();
        MeasuredNode node = MeasuredNode.among(members, 1);
        node.change(REPEATS);
        System.out.printf(
                Locale.ROOT,
                "| %,d | %.0f | %.0f | %.2f | %,d |%n",
                members,
                node.idleSecond(REPEATS).cpuMicros(),
                node.change(REPEATS).cpuMicros(),
                (usedHeap() - emptyHeap) / 1e6,
                node.bytesToJoin() / 1000);
    }

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(it -> it.getCollectionUsage() != null)
                .mapToLong(it -> it.getCollectionUsage().getUsed())
                .sum();
    }
}
