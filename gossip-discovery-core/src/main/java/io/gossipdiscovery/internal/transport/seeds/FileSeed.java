package io.gossipdiscovery.internal.transport.seeds;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads seeds from a file, one per line. An invalid line causes the whole file to be rejected. */
record FileSeed(Path file) implements SeedSource {
    @Override
    public List<Address> resolve() {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the file: " + e, e);
        }
        List<SeedSource> seeds = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            try {
                if (!line.isEmpty()) {
                    seeds.add(Seeds.parseName(line));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalStateException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return Seeds.resolveAll(seeds);
    }

    @Override
    public String toString() {
        return "file:" + file;
    }
}
