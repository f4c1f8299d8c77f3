package io.gossipdiscovery.encryption;

import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.config.SecurityConfig;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Reads the keys of a node from its settings, or from a file that may change. */
public final class KeySource {
    private static final Logger log = LoggerFactory.getLogger(KeySource.class);

    /** Interval for polling the key file for changes. */
    private static final long INTERVAL_SECONDS = 1;

    private final SecurityConfig config;
    private final String cluster;
    private List<String> latest = List.of();
    private String problem = "";

    public KeySource(GossipConfig config) {
        this.config = config.security();
        this.cluster = config.cluster();
    }

    /**
     * Reads the keys.
     *
     * @throws IllegalArgumentException if a key is invalid, or if the setting or file is empty
     */
    public KeyRing read() {
        latest = texts();
        KeyRing keys;
        try {
            keys = KeyRing.parse(latest, cluster);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Each key in " + place() + " " + e.getMessage(), e);
        }
        if (config.hasKey() && latest.stream().allMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "There is no key in " + place() + ". Write one into it");
        }
        return keys;
    }

    /**
     * Reloads the cipher's keys when the key file changes. An invalid file is logged and ignored.
     */
    public void watch(ScheduledExecutorService executor, PacketCipher cipher) {
        if (!config.keyFile().isBlank()) {
            executor.scheduleWithFixedDelay(
                    () -> update(cipher), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    void update(PacketCipher cipher) {
        try {
            if (!texts().equals(latest)) {
                KeyRing keys = read();
                cipher.setKeys(keys);
                log.info("Read new keys: {}. Encrypts with the first, accepts all", keys.keys());
            }
            problem = "";
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            if (!problem.equals(message)) {
                problem = message;
                log.warn("This node keeps its old keys. {}", problem);
            }
        }
    }

    private List<String> texts() {
        if (config.keyFile().isBlank()) {
            return config.keys();
        }
        try {
            return Files.readAllLines(Path.of(config.keyFile()));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot read " + place() + " (" + e + "). Create it, or correct its name", e);
        }
    }

    private String place() {
        return config.keyFile().isBlank() ? "security.key" : "the file in security.key-file";
    }
}
