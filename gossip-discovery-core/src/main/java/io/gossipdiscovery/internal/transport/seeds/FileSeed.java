package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Reads seeds from a file. A line means what it means in the setting, and the rest of a line after {@code #} is a
 * comment. An invalid line is skipped. No message shows a line, because the file may be that of a secret by mistake.
 */
record FileSeed(String location, int ownPort) implements SeedSource {
    private static final Logger log = BackgroundLog.getLogger(Seeds.class);

    /** The latest problem of each file. Several parts of a process read the same file, and do so again and again. */
    private static final Map<String, String> PROBLEMS = new ConcurrentHashMap<>();

    @Override
    public List<Address> resolve() {
        List<String> lines =
                new TextFile(location, "the seeds file").read().lines().toList();
        List<SeedSource> seeds = new ArrayList<>();
        List<Integer> invalid = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                seeds.addAll(parse(lines.get(i)));
            } catch (IllegalArgumentException e) {
                invalid.add(i + 1);
            }
        }
        String problem = invalid.isEmpty() ? "" : describe(invalid);
        boolean isNew = !problem.equals(PROBLEMS.put(location, problem));
        if (!invalid.isEmpty() && seeds.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
        if (!invalid.isEmpty() && isNew) {
            log.warn("Using only the valid lines of the seed {}, because {}", location, problem);
        }
        try {
            return Seeds.resolveAll(seeds);
        } catch (IllegalStateException e) {
            throw new IllegalStateException("none of the names in the file has an address");
        }
    }

    private List<SeedSource> parse(String line) {
        List<SeedSource> seeds =
                Seeds.parse(List.of(line.replaceFirst("#.*", "").split(",")), ownPort);
        if (seeds.stream().anyMatch(FileSeed.class::isInstance)) {
            throw new IllegalArgumentException("A file that names files could name itself");
        }
        return seeds;
    }

    private static String describe(List<Integer> invalid) {
        return "line %d is not of the form host, host:port, dns:name or srv:name (invalid lines: %d)"
                .formatted(invalid.get(0), invalid.size());
    }

    @Override
    public String toString() {
        return location;
    }
}
