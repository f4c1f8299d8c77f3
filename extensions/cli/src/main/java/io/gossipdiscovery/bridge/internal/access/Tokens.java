package io.gossipdiscovery.bridge.internal.access;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.Hashes;
import io.gossipdiscovery.internal.common.TextFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Loads the bridge's access tokens from a file that has one token per line. Any thread may call
 * {@link #find}, but only one thread may call {@link #reload}.
 */
public final class Tokens {
    private static final Logger log = BackgroundLog.getLogger(Tokens.class);

    /**
     * The minimum number of characters in a token. A shorter one could be guessed, and is refused.
     */
    private static final int MIN_LENGTH = 16;

    private final TextFile file;

    /** The hashes of the tokens, so that lookup times reveal nothing about the tokens. */
    private volatile Set<String> hashes;

    private String contents;
    private @Nullable String lastProblem;

    /**
     * Reads the token file.
     *
     * @throws IllegalArgumentException if the file is unreadable, is malformed or contains no token
     */
    public Tokens(Path file) {
        this.file = new TextFile(file.toString(), "the bridge's --token-file");
        contents = this.file.readPrivate();
        hashes = parse(contents.lines().toList());
    }

    /**
     * Returns a name for the clients with this token that does not reveal it, or null if the token
     * is unknown.
     */
    public @Nullable String find(String token) {
        String hash = hash(token);
        return hashes.contains(hash) ? hash : null;
    }

    /**
     * Reads the token file again. If the file is invalid, the error is logged once and no token is
     * added. A token that the file no longer contains is revoked even then.
     */
    public void reload() {
        try {
            String latest = file.readPrivate();
            if (!latest.equals(contents)) {
                contents = latest;
                hashes = latest.lines()
                        .map(it -> hash(it.strip()))
                        .filter(hashes::contains)
                        .collect(Collectors.toSet());
                hashes = parse(latest.lines().toList());
                log.info("The bridge has read its token file again, and now accepts {} tokens", hashes.size());
            }
            lastProblem = null;
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) {
                log.warn("The bridge accepts no new token, and {} of its earlier ones. {}", hashes.size(), problem);
            }
            lastProblem = problem;
        }
    }

    private static Set<String> parse(List<String> lines) {
        Set<String> hashes = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (line.length() < MIN_LENGTH || !line.matches("\\S+")) {
                // The message must not quote the line, which may contain a token.
                throw new IllegalArgumentException(
                        "Line %d of --token-file must be one token of at least %d characters, without spaces. Create one with: openssl rand -hex 16"
                                .formatted(i + 1, MIN_LENGTH));
            }
            hashes.add(hash(line));
        }
        if (hashes.isEmpty()) {
            throw new IllegalArgumentException("--token-file has no token. Create one with: openssl rand -hex 16");
        }
        return hashes;
    }

    private static String hash(String token) {
        return HexFormat.of().formatHex(Hashes.sha256(token.getBytes(StandardCharsets.UTF_8)));
    }
}
