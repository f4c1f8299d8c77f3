package io.gossipdiscovery.bridge.internal.link;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.internal.link.SiteSettings.LinkSettings;
import io.gossipdiscovery.config.SecurityConfig;
import io.gossipdiscovery.spi.BackgroundLog;

import org.slf4j.Logger;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** The keys of one link, from a file that may change. One thread reloads, and any may read. */
public final class LinkKeys {
    private static final Logger log = BackgroundLog.getLogger(LinkKeys.class);
    private static final int SECRET_BYTES = 32;

    /** Maximum size of a key file. The rest is not read. */
    private static final int MAX_FILE_BYTES = 4096;

    private final String home;
    private final LinkSettings link;
    private volatile Ciphers ciphers;
    private boolean isBroken;

    /** The secrets of the file, and a cipher for each of their four uses. */
    public record Ciphers(
            List<byte[]> secrets,
            LinkCipher ownPolls,
            LinkCipher theirAnswers,
            LinkCipher theirPolls,
            LinkCipher ownAnswers) {}

    /** Reads the file, or throws a {@link BridgeSettingException}. */
    public LinkKeys(String home, LinkSettings link) {
        this.home = home;
        this.link = link;
        ciphers = derive(read());
    }

    /**
     * Reads the keys of all links. Another site must get neither the key of this cluster nor of a
     * third site.
     */
    public static List<LinkKeys> readAll(SiteSettings config, SecurityConfig cluster) {
        List<byte[]> clusterKeys = clusterKeys(cluster);
        List<LinkKeys> all = new ArrayList<>();
        for (LinkSettings link : config.links()) {
            LinkKeys keys = new LinkKeys(config.name(), link);
            if (keys.hasAnyOf(clusterKeys)) {
                throw shared(link, "this cluster");
            }
            for (LinkKeys other : all) {
                if (keys.hasAnyOf(other.ciphers().secrets())) {
                    throw shared(link, "the link to " + other.link().site());
                }
            }
            all.add(keys);
        }
        return List.copyOf(all);
    }

    private static BridgeSettingException shared(LinkSettings link, String owner) {
        return new BridgeSettingException(
                "{key-file} of the link to %s has a key of %s. Give each pair of sites a key of its own: openssl rand -base64 32"
                        .formatted(link.site(), owner));
    }

    private static List<byte[]> clusterKeys(SecurityConfig cluster) {
        try {
            return decode(
                    cluster.keyFile().isBlank()
                            ? cluster.keys()
                            : lines(Path.of(cluster.keyFile())));
        } catch (IOException e) {
            return List.of(); // the node warns of that file itself
        }
    }

    public LinkSettings link() {
        return link;
    }

    public Ciphers ciphers() {
        return ciphers;
    }

    /** Returns whether one of these secrets is a key of this link. */
    private boolean hasAnyOf(List<byte[]> others) {
        return ciphers.secrets.stream()
                .anyMatch(mine -> others.stream().anyMatch(it -> Arrays.equals(it, mine)));
    }

    /** Reads the file again. If it is wrong, keeps the old keys and warns once. Blocks. */
    public void reload() {
        try {
            List<byte[]> secrets = read();
            if (!Arrays.deepEquals(secrets.toArray(), ciphers.secrets.toArray())) {
                ciphers = derive(secrets);
                log.info(
                        "The link to {} has read {} key(s). It encrypts with the first, and accepts all",
                        link.site(),
                        secrets.size());
            }
            isBroken = false;
        } catch (BridgeSettingException e) {
            if (!isBroken) {
                log.warn("The link to {} keeps its old keys. {}", link.site(), e.getMessage());
            }
            isBroken = true;
        }
    }

    private Ciphers derive(List<byte[]> secrets) {
        return new Ciphers(
                secrets,
                LinkCipher.forPolls(secrets, home, link.site()),
                LinkCipher.forAnswers(secrets, link.site(), home),
                LinkCipher.forPolls(secrets, link.site(), home),
                LinkCipher.forAnswers(secrets, home, link.site()));
    }

    private List<byte[]> read() {
        List<byte[]> secrets;
        try {
            secrets = decode(lines(link.keyFile()));
        } catch (IOException e) {
            // Leaves out the name of the file, which may be a key by mistake.
            throw new BridgeSettingException(
                    "Cannot read {key-file} of the link to %s (%s). Create it, or correct its name."
                            .formatted(link.site(), e.getClass().getSimpleName()));
        }
        if (secrets.isEmpty() || secrets.stream().anyMatch(it -> it.length != SECRET_BYTES)) {
            throw new BridgeSettingException(
                    "{key-file} of the link to %s must have 32 random bytes in base64 on each line. This command creates a key: openssl rand -base64 32"
                            .formatted(link.site()));
        }
        return secrets;
    }

    public static List<String> lines(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    /** Skips blank lines. A line that is no base64 gives no bytes. */
    public static List<byte[]> decode(List<String> lines) {
        return lines.stream().filter(it -> !it.isBlank()).map(LinkKeys::decode).toList();
    }

    private static byte[] decode(String line) {
        try {
            return Base64.getDecoder().decode(line.strip());
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }
}
