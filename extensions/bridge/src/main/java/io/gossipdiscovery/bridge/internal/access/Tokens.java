package io.gossipdiscovery.bridge.internal.access;

import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.SecretFile;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads the bridge's access tokens from a file, which also lists the services that each token may
 * register. Any thread may call {@link #find}, but only one thread may call {@link #reload}.
 */
public final class Tokens {
    private static final Logger log = BackgroundLog.getLogger(Tokens.class);

    /** The minimum length of a strong token. A shorter token is treated as a guessable password. */
    private static final int STRONG_LENGTH = 16;

    /**
     * Matches the permissions that follow a token in the token file. Group 1 captures the service
     * patterns, and group 2 the permission to set tags.
     */
    private static final Pattern RIGHTS =
            Pattern.compile("read|register\\s+([\\w.*-]+(?:\\s*,\\s*[\\w.*-]+)*+)(\\s+tags)?");

    private final SecretFile file;

    /**
     * The {@link Tenant} of each token, keyed by the token's hash so that lookup times reveal
     * nothing about the tokens.
     */
    private volatile Map<String, Tenant> byHash;

    private String contents;
    private @Nullable String lastProblem;

    /**
     * Reads the token file.
     *
     * @throws BridgeSettingException if the file is unreadable, is malformed or contains no token
     */
    public Tokens(Path file) {
        this.file =
                new SecretFile(
                        file.toString(), "the bridge's {token-file}", BridgeSettingException::new);
        contents = this.file.readPrivate();
        byHash = parse(contents.lines().toList());
    }

    /**
     * Returns the identity and permissions that a token grants, or null if the token is unknown.
     * Every known token grants read access.
     */
    public @Nullable Tenant find(String token) {
        return byHash.get(hash(token));
    }

    public Collection<Tenant> tenants() {
        return Collections.unmodifiableCollection(byHash.values());
    }

    /** Returns whether a token is so short that attempts to guess it must be limited. */
    public static boolean isWeak(String token) {
        return token.length() < STRONG_LENGTH;
    }

    /**
     * Reads the token file again. If the file is invalid, the error is logged once and the previous
     * tokens stay in use.
     *
     * @return empty if the tokens are still the same
     */
    public Optional<TokenChange> reload() {
        Map<String, Tenant> earlier = byHash;
        try {
            String latest = file.readPrivate();
            if (!latest.equals(contents)) {
                byHash = parse(latest.lines().toList());
                contents = latest;
                log.info(
                        "The bridge has read its token file again, and now accepts {} tokens",
                        byHash.size());
            }
            lastProblem = null;
        } catch (BridgeSettingException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) {
                log.warn("{} The bridge keeps its earlier tokens.", problem);
            }
            lastProblem = problem;
        }
        return earlier == byHash ? Optional.empty() : Optional.of(new TokenChange(earlier, byHash));
    }

    private static Map<String, Tenant> parse(List<String> lines) {
        Map<String, Tenant> tokens = new HashMap<>();
        List<Integer> weakLines = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split("\\s+", 2);
            if (isWeak(words[0])) {
                weakLines.add(i + 1);
            }
            if (tokens.put(hash(words[0]), tenant(i, words[0], words.length > 1 ? words[1] : ""))
                    != null) {
                throw wrongLine(i, "repeats a token. Write each token once.");
            }
        }
        if (tokens.isEmpty()) {
            throw new BridgeSettingException(
                    "{token-file} has no token. Add a line 'TOKEN read' or 'TOKEN register orders,stock-*'.");
        }
        if (!weakLines.isEmpty()) {
            log.warn(
                    "The tokens on the lines {} of the token file have fewer than {} characters, so they can be guessed. The bridge accepts them. Create better ones with: openssl rand -hex 16",
                    weakLines,
                    STRONG_LENGTH);
        }
        return tokens;
    }

    private static Tenant tenant(int line, String token, String rights) {
        Matcher parts = RIGHTS.matcher(rights);
        if (!parts.matches()) {
            throw wrongLine(line, "must be 'TOKEN read' or 'TOKEN register orders,stock-*'.");
        }
        // The client's name is not secret, and normally contains part of the token's hash. An
        // attacker could use that hash to find a short token by brute force. The name for a short
        // token is therefore derived from the token's permissions.
        String name = Tenant.TOKEN_PREFIX + hash(isWeak(token) ? rights : token).substring(0, 8);
        ServicePatterns services =
                parts.group(1) == null
                        ? ServicePatterns.NONE
                        : new ServicePatterns(List.of(parts.group(1).split(",")));
        return new Tenant(name, hash(token), services, parts.group(2) != null);
    }

    /**
     * Creates the error for an invalid line, without quoting the line because it contains a token.
     */
    private static BridgeSettingException wrongLine(int index, String problem) {
        return new BridgeSettingException("Line " + (index + 1) + " of {token-file} " + problem);
    }

    private static String hash(String token) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(sha.digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }
}
