package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.SecretFile;
import io.gossipdiscovery.internal.config.SecurityConfig;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;

/**
 * The encryption keys of one link, read from a file that may change. Only one thread may call
 * {@link #reload}, but any thread may use the keys.
 */
public final class LinkKeys {
    private static final Logger log = BackgroundLog.getLogger(LinkKeys.class);
    private static final int SECRET_BYTES = 32;

    private final String home;
    private final LinkSettings link;
    private final SecretFile file;
    private volatile Ciphers ciphers;
    private boolean isBroken;

    /**
     * The secrets in the key file, and the ciphers derived from them for polls and responses in
     * each direction.
     */
    public record Ciphers(
            List<byte[]> secrets,
            LinkCipher ownPolls,
            LinkCipher theirAnswers,
            LinkCipher theirPolls,
            LinkCipher ownAnswers) {}

    /** Reads the file, or throws an {@link IllegalArgumentException}. */
    public LinkKeys(String home, LinkSettings link) {
        this.home = home;
        this.link = link;
        file = new SecretFile(
                link.keyFile().toString(),
                "--link-key-file of the link to " + link.site(),
                IllegalArgumentException::new);
        ciphers = derive(read());
    }

    /**
     * Reads the keys of all links, and checks that no link uses the key of this cluster or of
     * another link.
     */
    public static List<LinkKeys> readAll(SiteSettings config, SecurityConfig cluster) {

        List<LinkKeys> all = new ArrayList<>();
        for (LinkSettings link : config.links()) {
            LinkKeys keys = new LinkKeys(config.name(), link);
            keys.requireUnshared(keys.ciphers.secrets, cluster, all);
            all.add(keys);
        }
        return List.copyOf(all);
    }

    private void requireUnshared(List<byte[]> secrets, SecurityConfig cluster, List<LinkKeys> all) {
        if (overlap(secrets, clusterKeys(cluster))) {
            throw shared(link, "this cluster");
        }
        for (LinkKeys other : all) {
            if (other != this && overlap(secrets, other.ciphers.secrets)) {
                throw shared(link, "the link to " + other.link.site());
            }
        }
    }

    private static IllegalArgumentException shared(LinkSettings link, String owner) {
        return new IllegalArgumentException(
                "--link-key-file of the link to %s has a key of %s. Give each pair of sites a key of its own: openssl rand -base64 32"
                        .formatted(link.site(), owner));
    }

    private static List<byte[]> clusterKeys(SecurityConfig cluster) {
        try {
            return decode(
                    cluster.keyFile().isBlank()
                            ? cluster.keys()
                            : new SecretFile(cluster.keyFile(), "the key file", IllegalArgumentException::new)
                                    .read()
                                    .lines()
                                    .toList());
        } catch (IllegalArgumentException e) {
            return List.of(); // The node already warns about an unreadable key file.
        }
    }

    public LinkSettings link() {
        return link;
    }

    public Ciphers ciphers() {
        return ciphers;
    }

    private static boolean overlap(List<byte[]> secrets, List<byte[]> others) {
        return secrets.stream().anyMatch(mine -> others.stream().anyMatch(it -> Arrays.equals(it, mine)));
    }

    /**
     * Reads the key file again, which blocks. If the file is invalid, or reuses a key of the
     * cluster or of another link, the previous keys stay in use and one warning is logged.
     */
    public void reload(SecurityConfig cluster, List<LinkKeys> all) {
        try {
            List<byte[]> secrets = read();
            if (!Arrays.deepEquals(secrets.toArray(), ciphers.secrets.toArray())) {
                requireUnshared(secrets, cluster, all);
                ciphers = derive(secrets);
                log.info(
                        "The link to {} has read {} key(s). It encrypts with the first, and accepts all",
                        link.site(),
                        secrets.size());
            }
            isBroken = false;
        } catch (IllegalArgumentException e) {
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
        List<byte[]> secrets = decode(file.readPrivate().lines().toList());
        if (secrets.isEmpty() || secrets.stream().anyMatch(it -> it.length != SECRET_BYTES)) {
            throw new IllegalArgumentException(
                    "--link-key-file of the link to %s must have 32 random bytes in base64 on each line. This command creates a key: openssl rand -base64 32"
                            .formatted(link.site()));
        }
        return secrets;
    }

    /**
     * Decodes the lines of a key file, skipping blank ones. A line that is not valid Base64 yields
     * an empty array.
     */
    private static List<byte[]> decode(List<String> lines) {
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
