package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.SiteLink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * A percentage that scales how much failover traffic other sites send to this site. It is read from
 * a file, so that an operator can change it at run time and it survives a restart.
 */
public final class SiteWeight {

    private static final String FIX = "Write a percentage from 0 to 100 into it.";

    /** The number of bytes that are read. The rest of the file is ignored. */
    private static final int MAX_BYTES = 64;

    private static final Logger log = BackgroundLog.getLogger(SiteWeight.class);

    private final Optional<Path> file;
    private volatile int percent = SiteLink.FULL_WEIGHT;
    private boolean isFailing;

    /**
     * Reads the site's initial weight from the given file. If no file is configured, the weight is
     * always 100 percent.
     *
     * @throws IllegalArgumentException if the file is unreadable or invalid
     */
    public SiteWeight(Optional<Path> file) {
        this.file = file;
        try {
            read();
        } catch (IOException e) {
            throw new IllegalArgumentException("--site-weight-file cannot be used: " + e + ". " + FIX);
        }
    }

    /** Returns the latest valid value. Thread-safe. */
    public int percent() {
        return percent;
    }

    /** Reads the file again, which blocks. */
    public void reload() {
        try {
            read();
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                log.warn(
                        "The weight file cannot be used, so the weight stays {} %: {}. {}", percent, e.toString(), FIX);
            }
            isFailing = true;
        }
    }

    private void read() throws IOException {
        if (file.isEmpty()) {
            return;
        }
        String text;
        try (InputStream in = Files.newInputStream(file.get())) {
            text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                    .replace('%', ' ')
                    .strip();
        }
        if (!text.matches("100|\\d{1,2}")) {
            throw new IOException(file.get() + " contains no percentage");
        }
        if (Integer.parseInt(text) != percent) {
            percent = Integer.parseInt(text);
            log.info("This site takes {} % of its usual failover calls from other sites", percent);
        }
    }
}
