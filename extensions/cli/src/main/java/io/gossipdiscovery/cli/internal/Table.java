package io.gossipdiscovery.cli.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with named columns that can be printed as aligned text or as JSON. */
public final class Table {
    private final List<String> columns;
    private final List<List<Object>> rows = new ArrayList<>();

    public Table(String... columns) {
        this.columns = List.of(columns);
    }

    /** Adds a row. A cell is a text or a list of texts. */
    public void add(Object... cells) {
        rows.add(Arrays.asList(cells));
    }

    /** Returns the rows for JSON output, each as a map from column name to cell. */
    public List<Map<String, Object>> data() {
        List<Map<String, Object>> data = new ArrayList<>();
        for (List<Object> row : rows) {
            Map<String, Object> object = new LinkedHashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                object.put(columns.get(i), row.get(i));
            }
            data.add(object);
        }
        return data;
    }

    /** Returns aligned lines with a header. Leaves out columns without any text. */
    public List<String> text() {
        if (rows.isEmpty()) {
            return List.of("None");
        }
        int[] used = IntStream.range(0, columns.size())
                .filter(i -> rows.stream().anyMatch(row -> !text(row.get(i)).isEmpty()))
                .toArray();
        List<StringBuilder> lines =
                Stream.generate(StringBuilder::new).limit(1 + rows.size()).toList();
        for (int column : used) {
            int start = lines.stream().mapToInt(StringBuilder::length).max().orElse(0);
            for (int i = 0; i < lines.size(); i++) {
                StringBuilder line = lines.get(i);
                line.append(" ".repeat(start == 0 ? 0 : start + 2 - line.length()));
                line.append(
                        i == 0
                                ? columns.get(column).toUpperCase(Locale.ROOT)
                                : text(rows.get(i - 1).get(column)));
            }
        }
        return lines.stream().map(line -> line.toString().stripTrailing()).toList();
    }

    private static String text(Object cell) {
        return cell instanceof List<?> list
                ? String.join(", ", list.stream().map(Object::toString).toList())
                : cell.toString();
    }
}
