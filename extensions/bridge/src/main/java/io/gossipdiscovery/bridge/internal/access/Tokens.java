package io.gossipdiscovery.bridge.internal.access;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.spi.BackgroundLog;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The tokens of a file, and the services that each may register. Any thread may call {@link #find},
 * but only one may call {@link #reload}.
 */
public final class Tokens {
    private static final Logger log = BackgroundLog.getLogger(Tokens.class);

    /** Long enough that it cannot be guessed, and valid as the password in a URL. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~-]{16,256}");

    private static final Pattern SERVICES = Pattern.compile("[\\w.*-]+(\\s*,\\s*[\\w.*-]+)*");

    private final Path file;

    /** By the hash of the token, so that the time of a look-up tells nothing about a token. */
    private volatile Map<ByteBuffer, ServicePatterns> byHash;

    private List<String> lines;
    private @Nullable String lastProblem;

    /**
     * Reads a file.
     *
     * @throws BridgeSettingException if it cannot be read, is wrong or has no token
     */
    public Tokens(Path file) {
        this.file = file;
        lines = read(file);
        byHash = parse(lines);
    }

    /** Returns what a token may register, or null if it is unknown. Each known token may read. */
    public @Nullable ServicePatterns find(String token) {
        return byHash.get(hash(token));
    }

    /** Reads the file again. If it is wrong, logs that once and keeps the present tokens. */
    public void reload() {
        try {
            List<String> latest = read(file);
            if (!latest.equals(lines)) {
                byHash = parse(latest);
                lines = latest;
                log.info("The bridge now uses the {} tokens of {}", byHash.size(), file);
            }
            lastProblem = null;
        } catch (BridgeSettingException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) {
                log.warn("{} The bridge keeps its earlier tokens.", problem);
            }
            lastProblem = problem;
        }
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new BridgeSettingException(
                    "Cannot read {token-file} %s: %s."
                            .formatted(file, e.getClass().getSimpleName()));
        }
    }

    private static Map<ByteBuffer, ServicePatterns> parse(List<String> lines) {
        Map<ByteBuffer, ServicePatterns> tokens = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split("\\s+", 3);
            if (!TOKEN.matcher(words[0]).matches()) {
                throw wrongLine(
                        i,
                        "must begin with a token of 16 to 256 letters, digits or . _ ~ -. Make one with: openssl rand -hex 16");
            }
            if (tokens.put(hash(words[0]), rights(i, words)) != null) {
                throw wrongLine(i, "repeats a token. Write each token once.");
            }
        }
        if (tokens.isEmpty()) {
            throw new BridgeSettingException(
                    "{token-file} has no token. Add a line 'TOKEN read' or 'TOKEN register orders,stock-*'.");
        }
        return tokens;
    }

    private static ServicePatterns rights(int line, String[] words) {
        if (words.length == 2 && words[1].equals("read")) {
            return ServicePatterns.NONE;
        }
        if (words.length == 3
                && words[1].equals("register")
                && SERVICES.matcher(words[2]).matches()) {
            return new ServicePatterns(List.of(words[2].split(",")));
        }
        throw wrongLine(line, "must be 'TOKEN read' or 'TOKEN register orders,stock-*'.");
    }

    /** Does not quote the line, because it has a token. */
    private static BridgeSettingException wrongLine(int index, String problem) {
        return new BridgeSettingException("Line " + (index + 1) + " of {token-file} " + problem);
    }

    private static ByteBuffer hash(String token) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            return ByteBuffer.wrap(sha.digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }
}
