package io.gossipdiscovery.bench.libraries.report;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.gossipdiscovery.bench.libraries.node.Library;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Medians of all results. */
public final class Report {
    private final Map<Row, Map<Library, Cell>> rows;

    /** What the cells of a row of the table have in common. */
    public record Row(Quantity quantity, int nodes) implements Comparable<Row> {
        private static final Comparator<Row> ORDER =
                Comparator.comparing(Row::quantity).thenComparing(Row::nodes);

        String title() {
            return quantity.title(nodes);
        }

        @Override
        public int compareTo(Row other) {
            return ORDER.compare(this, other);
        }
    }

    public Report(Collection<Result> results) {
        rows = results.stream()
                .collect(groupingBy(
                        result -> new Row(result.quantity(), result.nodes()),
                        TreeMap::new,
                        groupingBy(Result::library, collectingAndThen(mapping(Result::value, toList()), Cell::of))));
    }

    Map<Library, Cell> cells(Row row) {
        return rows.getOrDefault(row, Map.of());
    }

    /** Returns a table in Markdown. The best value of each row is bold. */
    @Override
    public String toString() {
        List<Library> libraries = Stream.of(Library.values())
                .filter(library -> rows.values().stream().anyMatch(r -> r.containsKey(library)))
                .toList();
        StringBuilder table = new StringBuilder("| |");
        libraries.forEach(library -> table.append(' ').append(library).append(" |"));
        table.append("\n|---|").append("---|".repeat(libraries.size()));
        rows.forEach((row, cells) -> {
            double best =
                    cells.values().stream().mapToDouble(Cell::median).min().orElseThrow();
            table.append("\n| ").append(row.title()).append(" | ");
            table.append(libraries.stream()
                    .map(library -> text(cells.get(library), cells.size() > 1 ? best : Double.NaN))
                    .collect(Collectors.joining(" | ", "", " |")));
        });
        return table.toString();
    }

    private static String text(@Nullable Cell cell, double best) {
        if (cell == null) {
            return "";
        }
        return cell.median() == best ? "**" + cell + "**" : cell.toString();
    }
}
