package io.gossipdiscovery.bench.libraries.report;

import io.gossipdiscovery.bench.libraries.node.Library;
import java.util.Optional;

/**
 * One measured value. Its text is a line of a CSV file.
 *
 * @param nodes size of the cluster
 * @param value infinity if it took too long
 */
public record Result(Library library, int nodes, Quantity quantity, double value) {
    private static final String PREFIX = "result";

    /** Reads a line. Libraries print other lines, which give no result. */
    public static Optional<Result> parse(String line) {
        String[] fields = line.split(",");
        return fields.length == 5 && fields[0].equals(PREFIX)
                ? Optional.of(new Result(
                        Library.valueOf(fields[1]),
                        Integer.parseInt(fields[2]),
                        Quantity.valueOf(fields[3]),
                        Double.parseDouble(fields[4])))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return String.join(
                ",", PREFIX, library.name(), Integer.toString(nodes), quantity.name(), Double.toString(value));
    }
}
